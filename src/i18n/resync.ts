// What is said about a replica that catches up, by a partial or a full resync. Boundary: types only.
interface Pair {
  readonly node: string;
  readonly master: string;
}

interface FullCopy extends Pair {
  /** The replica had asked for writes that were no longer in the master's backlog. */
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
      /** The replica could not read a copy of this RDB version. `dropped`: its data went first. */
      readonly unreadable?: { readonly format: number; readonly dropped: boolean };
    });
