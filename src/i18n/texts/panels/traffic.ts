// The shape of a language's texts for the Traffic slider.

export interface TrafficTexts {
  readonly name: string;
  readonly rate: (perSecond: number) => string;
  /** Says that the servers are slowed down. `capacity` is a number or a range of requests a second. */
  readonly slowed: (capacity: string, servers: number) => string;
  /** Says in a row of 288 px that the servers are slowed down to `capacity` requests a second. */
  readonly slowedShort: (capacity: string, servers: number) => string;
  /**
   * Says how many requests a second a server answers once it has been made faster. It replaces `slowed` and
   * `slowedShort`.
   */
  readonly faster: (capacity: string) => string;
}
