// hashslot/bridge: a simulated Redis behind real ports, as a function in Node.
// Boundary: the package's types are emitted from here, and a program must be able to read them without Node's types.
import { Buffer } from 'node:buffer';
import process from 'node:process';
import { keySlot } from '../engine';
import type { Action as EngineAction, Note as EngineNote } from '../engine/record';
import { openBridge } from '../node/bridge';
import type { Opened } from '../node/bridge';
import type { ServeOptions } from '../node/bridge/world';
import { isWrongAction, readAction } from '../runs/transcript';
import { isNoteType } from '../runs/transcript/notes';
import { parseTime } from '../runs/transcript/quantities';
import type { Action, Note } from './engine';
import type { NoteOf, NoteType, Served, State, Time, UntilOptions } from './served';

export type { Action, Note, NoteOf, NoteType, Served, ServeOptions, State, Time, UntilOptions };
export type { Version } from '../engine/versions/names';
export type { WorldOptions } from '../runs/transcript/options';
export { worldOf, WrongWorld } from '../node/bridge/world';
/** @internal Its type would make all of the engine's types public. */
export { startBridge } from '../node/bridge';

/** Jest's sandbox lacks the symbol in Node 20. */
const DISPOSE: typeof Symbol.asyncDispose = Symbol.asyncDispose ?? Symbol.for('nodejs.asyncDispose');

type Follower = Parameters<Served['notes']>[0];

interface Fixture {
  bridge: Opened;
  readonly isJoined: boolean;
  readonly followers: Set<{ readonly follower: Follower }>;
  /** The notes that `until` has returned. */
  readonly returned: WeakSet<EngineNote>;
  /** The latest reset or close. They take turns. */
  changing: Promise<unknown>;
  isClosed: boolean;
}

/**
 * Starts a simulated Redis in real time and resolves once it listens. Rejects with WrongWorld for invalid options, and with the
 * system's error when a port is taken. With `port: 0` the system chooses all ports, so that many can run side by side.
 */
export async function serve(options: ServeOptions = {}): Promise<Served> {
  const fixture: Fixture = {
    bridge: await openBridge(options as ServeOptions & Readonly<Record<string, unknown>>, () => null),
    isJoined: options.join !== undefined,
    followers: new Set(),
    returned: new WeakSet(),
    changing: Promise.resolve(),
    isClosed: false,
  };
  follow(fixture);
  const close = (): Promise<void> =>
    inTurn(fixture, () => {
      fixture.isClosed = true;
      return fixture.bridge.close();
    });
  return {
    get addresses() {
      return fixture.bridge.addresses();
    },
    act: (action) => act(fixture, action),
    notes(follower) {
      const entry = { follower };
      fixture.followers.add(entry);
      return () => void fixture.followers.delete(entry);
    },
    state: () => fixture.bridge.state(),
    masterOf: (key) => masterOf(fixture, key),
    until: (type, wanted) => until(fixture, type, wanted),
    advance: async (time) => alone(fixture).skip(microsecondsOf('advance', time)),
    reset: () => inTurn(fixture, () => reset(fixture)),
    timeline: () => fixture.bridge.timeline(),
    timelineInPieces: () => fixture.bridge.timelineInPieces(),
    close,
    [DISPOSE]: close,
  };
}

function act({ bridge }: Fixture, action: Action): number {
  const result = bridge.act(action as EngineAction); // a program's times are plain numbers
  if ('at' in result) return result.at;
  const read = readAction(action);
  throw new Error(isWrongAction(read) ? read.wrong : result.error);
}

function masterOf({ bridge }: Fixture, key: string | Uint8Array): string {
  const slot = keySlot(Buffer.from(key).toString('latin1'));
  const owner = bridge.survey().ring.find(({ first, last }) => first <= slot && slot <= last)?.owner;
  if (!owner) throw new Error(`no master has slot ${slot}`);
  return owner;
}

async function until<Type extends NoteType>(
  fixture: Fixture,
  type: Type,
  { where = () => true, within = '10m' }: UntilOptions<Type> = {},
): Promise<NoteOf<Type>> {
  const { returned } = fixture;
  const bridge = alone(fixture);
  if (!isNoteType(type)) throw new RangeError(`until: there is no note ${type}`);
  if (type === 'promoted' && bridge.config.deployment !== 'cluster')
    throw new RangeError(
      'until: only a cluster has the note promoted; wait for +switch-master or becameMaster',
    );
  const isWanted = (note: unknown): boolean => where(note as NoteOf<Type>);
  const found = await bridge.skipToNote({
    from: bridge.lastActed(),
    withinUs: microsecondsOf('within', within),
    matches: (note) => note.type === type && !returned.has(note) && isWanted(note),
  });
  if (found === null)
    throw new Error(
      `no note ${type} within ${within}${typeof within === 'number' ? 'us' : ''} of simulated time`,
    );
  returned.add(found);
  return found as unknown as NoteOf<Type>;
}

/** The bridge, if its time may be skipped. */
function alone({ bridge, isJoined }: Fixture): Opened {
  if (isJoined) throw new Error('time cannot be skipped with join, since real servers would stay behind');
  return bridge;
}

function microsecondsOf(name: string, time: Time): number {
  const us = typeof time === 'string' ? parseTime(time) : time;
  if (us !== null && Number.isSafeInteger(us) && us >= 0) return us;
  throw new RangeError(`${name}: expected a time such as '61s', or whole microseconds, not ${time}`);
}

function inTurn(fixture: Fixture, change: () => Promise<void>): Promise<void> {
  const done = fixture.changing.then(change);
  fixture.changing = done.catch(() => {}); // its caller gets the error
  return done;
}

async function reset(fixture: Fixture): Promise<void> {
  if (fixture.isClosed) throw new Error('the simulation has ended');
  await fixture.bridge.close();
  fixture.bridge = await fixture.bridge.openAgain();
  follow(fixture);
}

function follow({ bridge, followers }: Fixture): void {
  bridge.notes.follow((note) => {
    for (const { follower } of followers) notify(follower, note);
  });
}

/** An exception in a follower does not end the run. It is reported like one in any other callback. */
function notify(follower: Follower, note: EngineNote): void {
  try {
    follower(note as unknown as Parameters<Follower>[0]);
  } catch (error) {
    process.nextTick(() => {
      throw error;
    });
  }
}
