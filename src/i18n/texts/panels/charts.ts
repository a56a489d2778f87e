// The shape of a language's texts for a run over time.

export interface ChartTexts {
  readonly lead: string;
  readonly counting: string;
  /** The message for a run that is too short for a chart. */
  readonly early: string;
  readonly uncounted: string;
  readonly requests: string;
  readonly errors: string;
  /** Replaces `errors` with a job, whose users need not notice them. */
  readonly redisErrors: string;
  readonly responseTime: string;
  readonly load: string;
  readonly behind: string;
  /** The label for the peak of a count: "at most 12". */
  readonly most: (value: number) => string;
  /** The label for the peak of an average time, given in µs. */
  readonly longest: (us: number) => string;
  /** The label for the peak of a percentage: "up to 80 %". */
  readonly highest: (percent: number) => string;
  /**
   * The label for a peak in seconds that is sampled now and then, so that the true peak may lie between two
   * samples.
   */
  readonly about: (seconds: number) => string;
}
