// The state of the process that stands for real servers. Source: SPEC N15. Boundary: plain data, apart from the code that handles
// it, so that a run without real servers does not load the codec.
import type { ConnectionId } from '../kernel/process';

export interface RealLink {
  readonly connection: ConnectionId;
  /** The ip of the real server. */
  readonly ip: string;
  /** A node is connecting, and the real server has not accepted or refused yet. */
  isAwaited: boolean;
  /** The real server has shown that it understands extensions. */
  hasExtensions?: true;
}

export interface OutsideState {
  readonly kind: 'outside';
  /** Seconds since 1970 at virtual 0. */
  readonly startTime: number;
  /** By socket number: odd if the real server has connected, even if one of our nodes has. */
  readonly links: Map<number, RealLink>;
  /** The last even socket number in use. */
  sought: number;
  /** The names that real servers have used, and how many MEETs they have sent. */
  readonly names: Map<string, number>;
  strangers: number;
}

export const createOutside = (startTime: number): OutsideState => ({
  kind: 'outside',
  startTime,
  links: new Map(),
  sought: 0,
  names: new Map(),
  strangers: 0,
});
