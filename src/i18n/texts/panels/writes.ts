// The shape of a language's texts for writes and what became of them.
// Boundary: reading.ts explains why a write was lost.

type Place = 'everywhere' | 'someReplicas' | 'masterOnly' | 'otherMaster' | 'elsewhere' | 'superseded';

export interface WritesTexts {
  /** The summary while no write has been acknowledged. Later it is `safe`, `lost` or `atRisk`. */
  readonly none: string;
  readonly safe: (writes: number) => string;
  readonly lost: (writes: number) => string;
  readonly atRisk: (writes: number) => string;
  /**
   * The sentence about replaced writes that follows the summary. With `isMore`, the summary has counted other
   * writes that the master lacks.
   */
  readonly replaced: (writes: number, isMore: boolean) => string;
  readonly metrics: Readonly<
    Record<'acknowledged' | 'lost', string> & Record<'requests' | 'redirects', (count: number) => string>
  >;
  /** The labels of the tables that count the lost writes by key and by sender. */
  readonly tally: Readonly<
    Record<'byKey' | 'byConnection' | 'byClient' | 'eachKey', string> &
      Record<'others' | 'forgotten', (count: number) => string>
  >;
  readonly places: string;
  readonly place: Readonly<
    Record<Place | 'lost' | 'durable' | 'outdated' | 'othersOutdated' | 'failed', string>
  >;
  /**
   * Explains that writes whose key was overwritten, deleted or has expired do not count as lost, and what
   * harm they may have done.
   */
  readonly superseded: string;
  /** The name of the list of writes that the master lacks, but whose key was replaced or has expired. */
  readonly supersededList: string;
  /** The heading of the counts that are not about where writes are. */
  readonly others: string;
  /** Says that so many of the oldest writes have no row any more. */
  readonly forgotten: (writes: number) => string;
  /** The labels for what has happened to a write's key since, such as "Overwritten since". */
  readonly since: Readonly<Record<'overwritten' | 'gone' | 'superseded', string>>;
  readonly list: string;
  readonly shown: (shown: string, all: string) => string;
  readonly more: string;
  readonly lostOnly: string;
  readonly columns: Readonly<Record<'time' | 'key' | 'on' | 'client' | 'by' | 'sentAt' | 'durable', string>>;
  readonly nobody: string;
  readonly acknowledgedBy: (server: string) => string;
  readonly acknowledgedWhile: Readonly<
    Record<'cutOff' | 'replaced', (server: string, successor: string) => string>
  >;
  readonly lostBecause: (why: string) => string;
  /**
   * Says why a write was never acknowledged. `why` is the error's first word, or timeout, unreachable, hops.
   */
  readonly failed: (why: string) => string;
}
