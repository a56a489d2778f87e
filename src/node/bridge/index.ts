// What hashslot/bridge exports: real ports for a simulated Redis, as a function in Node. served.ts declares it for programs.
import process from 'node:process';
import type { Action, Note } from '../../engine/record';
import { openBridge } from './open';
import type { Served, ServeOptions } from './served';

export { startBridge } from './bridge';
export { openBridge } from './open';
export type { Bridge, BridgeOptions, StateOfProcess } from './bridge';
export type { Served, ServeOptions } from './served';
export { WrongWorld, worldOf } from './world';

/** Sentinels always listen from port 26379 on, so two worlds with sentinels need two addresses (127.0.0.2 on Linux). */
export async function serve(options: ServeOptions = {}): Promise<Served> {
  const bridge = await openBridge(options, () => null);
  return {
    addresses: bridge.addresses(),
    act(action) {
      const result = bridge.act(action as Action); // a program's times are plain numbers
      if ('error' in result) throw new Error(result.error);
      return result.at;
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
