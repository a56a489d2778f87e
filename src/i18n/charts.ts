// The shape of a language's texts for a run over time.

export interface ChartTexts {
  readonly lead: string;
  readonly counting: string;
  /** The run is too short for a chart. */
  readonly early: string;
  readonly uncounted: string;
  readonly requests: string;
  readonly errors: string;
  readonly responseTime: string;
  readonly load: string;
  readonly behind: string;
  /** Of a count. */
  readonly most: (value: number) => string;
  /** Of an average, µs, and of a share. */
  readonly longest: (us: number) => string;
  readonly highest: (percent: number) => string;
  /** Of seconds that are read now and then, so that the peak may lie between two readings. */
  readonly about: (seconds: number) => string;
}
