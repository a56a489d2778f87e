// The shape of a language's texts around the lessons as ordinary pages.
export interface ArticleTexts {
  readonly about: string;
  readonly minutes: (n: number) => string;
  /** A lesson's position among all lessons: "Lesson 2 of 20". */
  readonly place: (n: number, of: number) => string;
  readonly start: string;
  readonly step: string;
  readonly answer: string;
  /** The label of a button that has no text of its own. */
  readonly goOn: string;
  readonly goal: string;
  readonly hint: (n: number) => string;
  readonly solution: string;
  readonly tryIt: string;
  readonly before: string;
  readonly next: string;
}
