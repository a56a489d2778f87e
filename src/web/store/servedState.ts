// How the page stands to the servers of `hashslot serve`. Boundary: served.ts, which is loaded on demand, keeps it true.
import { create } from 'zustand';

export interface Following {
  /** Why nothing more will come. `missed`: the servers ended while the page showed another run. */
  readonly over: 'ended' | 'missed' | 'tooLong' | 'absent' | null;
  /** The picture is seconds older than the servers. */
  readonly isBehind: boolean;
  /** Why the latest action was not sent. */
  readonly notSent: 'past' | 'behind' | 'over' | null;
  /** The master at which the latest action has pointed the clients. Real programs do not follow. */
  readonly repointed: string | null;
}

export const atFirst: Following = { over: null, isBehind: false, notSent: null, repointed: null };
export const useFollowing = create<Following>(() => atFirst);
