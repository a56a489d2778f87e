// The shape of a language's texts around a tour. Boundary: the tour itself is a lesson in src/lessons.

export interface TourTexts {
  /** The text of the link on the first screen that starts the tour. */
  readonly door: string;
  readonly skip: string;
  /** The button that leads from the last step to the playground. */
  readonly playground: string;
  /** The label of the client in the tour's picture: "your app". */
  readonly app: string;
  /** The label of a single server in the tour's picture: "Redis server". */
  readonly server: string;
  /** What a screen reader says for a yes mark in a table of the tour. */
  readonly yes: string;
  /** What a screen reader says for a no mark in a table of the tour. */
  readonly no: string;
}
