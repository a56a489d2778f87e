// The shape of a language's texts for writes and what became of them.
// Boundary: reading.ts explains why a write was lost.

type Place = 'everywhere' | 'someReplicas' | 'masterOnly' | 'otherMaster' | 'elsewhere' | 'superseded';

export interface WritesTexts {
  /** One of these is shown, with the figure that matters. */
  readonly none: string;
  readonly safe: (writes: number) => string;
  readonly lost: (writes: number) => string;
  readonly atRisk: (writes: number) => string;
  /** It follows one of those. `isMore`: that one has counted other writes that the master lacks. */
  readonly replaced: (writes: number, isMore: boolean) => string;
  /** In the story: a server had the last copy of replaced writes. Null: their number is not known. */
  readonly dropped: (server: string, writes: number | null, hasLock: boolean) => string;
  readonly metrics: Readonly<
    Record<'acknowledged' | 'lost', string> & Record<'requests' | 'redirects', (count: number) => string>
  >;
  /** The lost writes, counted by key and by sender. */
  readonly tally: Readonly<
    Record<'byKey' | 'byConnection' | 'byClient' | 'eachKey', string> &
      Record<'others' | 'forgotten', (count: number) => string>
  >;
  readonly places: string;
  readonly place: Readonly<
    Record<Place | 'lost' | 'durable' | 'outdated' | 'othersOutdated' | 'failed', string>
  >;
  /** Why writes that the master lacks are not lost, and what harm they may have done. */
  readonly superseded: string;
  /** The name of their list. */
  readonly supersededList: string;
  /** The heading of the figures that are no places. */
  readonly others: string;
  /** So many of the oldest writes have no row any more. */
  readonly forgotten: (writes: number) => string;
  /** What has happened to the key of a write. */
  readonly since: Readonly<Record<'overwritten' | 'gone' | 'superseded', string>>;
  readonly list: string;
  readonly shown: (shown: string, all: string) => string;
  readonly more: string;
  readonly lostOnly: string;
  readonly save: string;
  readonly columns: Readonly<Record<'time' | 'key' | 'on' | 'client' | 'by' | 'sentAt' | 'durable', string>>;
  readonly nobody: string;
  readonly acknowledgedBy: (server: string) => string;
  readonly acknowledgedWhile: Readonly<
    Record<'cutOff' | 'replaced', (server: string, successor: string) => string>
  >;
  readonly lostBecause: (why: string) => string;
  /** The write was never acknowledged: `why` is the error's first word, or timeout, unreachable, hops. */
  readonly failed: (why: string) => string;
}
