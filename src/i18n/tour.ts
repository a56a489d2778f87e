// The shape of a language's texts around a tour. Boundary: the tour itself is a lesson in src/lessons.

export interface TourTexts {
  /** The link on the first screen. */
  readonly door: string;
  readonly skip: string;
  /** The button that leads from the last step to the playground. */
  readonly playground: string;
  /** The labels in the picture for the client, and for a server that is alone. */
  readonly app: string;
  readonly server: string;
  /** What a screen reader says for the marks in a table. */
  readonly yes: string;
  readonly no: string;
}
