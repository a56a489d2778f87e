// The shape of a language's texts for the Traffic slider.

export interface TrafficTexts {
  readonly name: string;
  readonly rate: (perSecond: number) => string;
  /** Says that the servers are slowed down. `capacity` is a number or a range of requests a second. */
  readonly slowed: (capacity: string, servers: number) => string;
  /** The short form of `slowed`, for a row of 288 px. */
  readonly slowedShort: (capacity: string, servers: number) => string;
  /** Replaces `slowed` and `slowedShort` once a server has been made faster. */
  readonly faster: (capacity: string) => string;
}
