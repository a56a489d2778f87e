// The shape of a language's texts around a tour. Boundary: the tour itself is a lesson in src/lessons.

export interface TourTexts {
  /** The link on the first screen. */
  readonly door: string;
  readonly skip: string;
  /** The way on from the last step. */
  readonly playground: string;
  /** In the picture: the client, and a server that is alone. */
  readonly app: string;
  readonly server: string;
  /** What a screen reader says for the marks in a table. */
  readonly yes: string;
  readonly no: string;
}
