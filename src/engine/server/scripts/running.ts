// The script that runs. Source: scriptRunCtx. Boundary: types only.
import type { Meter } from '../../lua';
import type { ConnectedClient } from '../state';
import type { Script } from './shapes';

/**
 * The state of the script that is running. A script runs within one event, so this is never part of the run's
 * state.
 */
export interface RunningScript {
  readonly script: Script;
  /** The client that has sent the script, and the one in whose name its commands run. */
  readonly caller: ConnectedClient;
  readonly client: ConnectedClient;
  readonly meter: Meter;
  readonly keys: readonly string[];
  readonly isReadOnly: boolean;
  /** It has passed the checks for a write, so nothing stops it halfway. */
  hasWritten: boolean;
  /** It has called a read command before any write. */
  hasReadFirst: boolean;
  /** Where its changes go: redis.set_repl. */
  toFile: boolean;
  toReplicas: boolean;
}
