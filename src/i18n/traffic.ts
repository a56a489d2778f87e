// The shape of a language's texts for the Traffic slider.

export interface TrafficTexts {
  readonly name: string;
  readonly rate: (perSecond: number) => string;
  /** `capacity` is a number or a range of requests a second. */
  readonly slowed: (capacity: string, servers: number) => string;
  /** The same, for a row of 288 px. */
  readonly slowedShort: (capacity: string, servers: number) => string;
  /** In place of both, once a server has been made faster. */
  readonly faster: (capacity: string) => string;
}
