// What is said about a replica that catches up, by a partial or a full resync. Boundary: types only.
interface Pair {
  readonly node: string;
  readonly master: string;
}

interface FullCopy extends Pair {
  /** Whether the replica had asked for writes that were no longer in the master's backlog. */
  readonly isPastBacklog?: boolean | undefined;
}

export type ResyncSituation =
  | (FullCopy & { readonly type: 'copying' })
  /** The link is up again. The resync was partial, unless `isPastBacklog`. */
  | (FullCopy & { readonly type: 'resynced' });

export type ResyncSummary =
  | (Pair & { readonly type: 'continued' })
  | (FullCopy & {
      readonly type: 'copied';
      readonly done: boolean;
      readonly attempts: number;
      /** How often the master has closed the connection at client-output-buffer-limit. */
      readonly drops: number;
      /**
       * Set if the replica could not read the master's full copy. `format` is its RDB version, and `dropped`
       * says whether the replica had deleted its own data first.
       */
      readonly unreadable?: { readonly format: number; readonly dropped: boolean };
    });
