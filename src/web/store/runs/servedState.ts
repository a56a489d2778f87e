// The store for the state of the page's connection to `hashslot serve`.
// Boundary: served.ts, which is lazily loaded, updates it.
import { create } from 'zustand';

export interface ServedConnection {
  /**
   * Why the stream is over, or null while it runs. `missed`: the servers stopped while the page showed
   * another run. `absent`: no servers were found.
   */
  readonly over: 'ended' | 'missed' | 'tooLong' | 'absent' | null;
  /** Whether the picture lags seconds behind the servers. */
  readonly isBehind: boolean;
  /**
   * Why the latest action was not sent to the servers: the page showed the `past`, its picture lagged
   * `behind`, or the stream was `over`. Null if it was sent.
   */
  readonly notSent: 'past' | 'behind' | 'over' | null;
  /**
   * The name of the master to which the latest action redirected the simulated clients, or null. Real
   * programs do not follow.
   */
  readonly repointed: string | null;
}

export const initialServedConnection: ServedConnection = {
  over: null,
  isBehind: false,
  notSent: null,
  repointed: null,
};
export const useServedConnection = create<ServedConnection>(() => initialServedConnection);
