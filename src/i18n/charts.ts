// The shape of a language's texts for a run over time.

export interface ChartTexts {
  readonly lead: string;
  readonly counting: string;
  readonly requests: string;
  readonly errors: string;
  readonly behind: string;
  readonly most: (value: number) => string;
}
