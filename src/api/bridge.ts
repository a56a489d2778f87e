// hashslot/bridge: a simulated Redis behind real ports, as a function in Node.
// Boundary: the package's types are emitted from here, and a program must be able to read them without Node's types.
import process from 'node:process';
import type { Action as EngineAction } from '../engine/record';
import { openBridge } from '../node/bridge';
import type { ServeOptions } from '../node/bridge/world';
import type { Action, Note } from './engine';
import { isWrongAction, readAction } from '../runs/transcript';

export type { Action, Note, ServeOptions };
export type { Version } from '../engine/versions/names';
export type { WorldOptions } from '../runs/transcript/options';
export { worldOf, WrongWorld } from '../node/bridge/world';
/** @internal Its type would make all of the engine's types public. */
export { startBridge } from '../node/bridge';

export interface Served {
  /** By name: n1 → 127.0.0.1:7000. An IPv6 address has the form of MOVED: ::1:7000. */
  readonly addresses: Readonly<Record<string, string>>;
  /** Carries out an action at once and returns its instant in µs. Throws an Error with the reason when it is refused. */
  act(action: Action): number;
  /** Calls back with every new note; returns how to stop. */
  notes(follower: (note: Note & Readonly<Record<string, unknown>>) => void): () => void;
  /**
   * The transcript that replays this session up to now (`hashslot run`); null when the session is too long. The servers stand still
   * until it is made, which takes seconds after a million commands.
   */
  timeline(): string | null;
  /** The same text in pieces, to be written to a file or a socket. The servers go on between them. */
  timelineInPieces(): AsyncIterable<string> | null;
  /** Ends every connection and frees the ports. */
  close(): Promise<void>;
}

/**
 * Starts a simulated Redis in real time and resolves once it listens. Rejects with WrongWorld for invalid options, and with the
 * system's error when a port is taken. Sentinels always listen from port 26379 on, so two worlds with sentinels need two hosts.
 */
export async function serve(options: ServeOptions = {}): Promise<Served> {
  const bridge = await openBridge(options, () => null);
  return {
    addresses: bridge.addresses(),
    act(action) {
      const result = bridge.act(action as EngineAction); // a program's times are plain numbers
      if ('at' in result) return result.at;
      const read = readAction(action);
      throw new Error(isWrongAction(read) ? read.wrong : result.error);
    },
    notes: (follower) => bridge.notes.follow((note) => notify(follower, note)),
    timeline: () => bridge.timeline(),
    timelineInPieces: () => bridge.timelineInPieces(),
    close: () => bridge.close(),
  };
}

/** An exception in a follower does not end the run. It is reported like one in any other callback. */
function notify(follower: (note: Note & Readonly<Record<string, unknown>>) => void, note: Note): void {
  try {
    follower(note as Note & Readonly<Record<string, unknown>>);
  } catch (error) {
    process.nextTick(() => {
      throw error;
    });
  }
}
