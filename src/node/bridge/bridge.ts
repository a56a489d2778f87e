// The same engine behind real TCP sockets: a port for each server and sentinel, in real time, and one for control.
// Source: SPEC C80 to C82. Boundary: composes clock, ports, notes and control; no bytes and no rules here.
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { emitWarning } from 'node:process';
import { create, promises, waitTotalsOf } from '../../engine/index.ts';
import type { Config, Service, Simulation } from '../../engine/index.ts';
import { refusalText } from '../../engine/actions/refusals.ts';
import { CLIENTS } from '../../engine/names.ts';
import type { Action, Instant, Note, TimedAction } from '../../engine/record.ts';
import type { ClientTotals, NodeView, Survey, WaitTotals } from '../../engine/survey/view.ts';
import { totalsOf } from '../../runs/totals.ts';
import { changesDeployment } from '../../runs/timeline/growth.ts';
import { copyRun, printTimed } from '../../runs/transcript/index.ts';
import { EVERYBODY } from '../../runs/transcript/processes.ts';
import { createBuses, onBusNote, openBus, shutBuses } from './bus.ts';
import type { Buses } from './bus.ts';
import { actNow, catchUp, overdue, startClock, stopClock } from './clock.ts';
import type { WallClock } from './clock.ts';
import { createControl } from './control.ts';
import type { Site, ControlledBridge } from './control.ts';
import { createFeed } from './feed.ts';
import type { Feed } from './feed.ts';
import { createPorts } from './lines.ts';
import type { Ports } from './lines.ts';
import { closePort } from './listening.ts';
import { createMemoryGuard } from './maxmemory.ts';
import { flush } from './output.ts';
import { onNote, openPort, closePorts } from './ports.ts';
import { createNotes } from './notes.ts';
import { unixMs } from './realTime.ts';
import { skip, skipToNote } from './skip.ts';
import type { AwaitedNote } from './skip.ts';
import { followIntake } from './unread.ts';
import { readInTurns, readTimeline } from './timeline.ts';
import type { Notes } from './notes.ts';

export interface BridgeOptions {
  readonly config: Config;
  readonly seed: number;
  /** The address on which servers listen. */
  readonly host: string;
  /**
   * The port of the HTTP control API. With 0 the system picks a free one, and with null there is no such API.
   */
  readonly control: number | null;
  /** Whether nodes also listen on their bus ports, and connect to those of real servers. */
  readonly bus?: boolean;
  /** The handler for the files of the built page, which the HTTP control port serves, too. */
  readonly site?: Site | undefined;
}

/** A process as GET /state shows it. */
export interface StateOfProcess {
  readonly id: string;
  readonly address: string;
  readonly process: 'up' | 'frozen' | 'dead';
  readonly role: NodeView['role'];
  readonly view: NodeView;
}

export interface Bridge extends ControlledBridge {
  readonly config: Config;
  /** The address on which servers listen. The config says which one they announce. */
  readonly host: string;
  /** Returns the address of each process by name: n1 → 127.0.0.1:7000. */
  addresses(): Readonly<Record<string, string>>;
  /** The address of the HTTP control API, or null without one. */
  readonly control: string | null;
  /** Carries out an action at once; `at` is its instant in µs. */
  act(action: Action): { readonly at: number } | { readonly error: string };
  /** Returns the number of the first note since the latest call of `act` began. */
  lastActed(): number;
  state(): {
    readonly at: number;
    readonly nodes: readonly StateOfProcess[];
    readonly totals: ClientTotals & WaitTotals;
    readonly checkers: { readonly ok: boolean; readonly violations: readonly unknown[] };
  };
  /**
   * The transcript that replays this session up to now. Its head names the hash that the run then has. Null when the
   * session is too long. The servers stand still until it is made.
   */
  timeline(): string | null;
  /** Returns the text of `timeline` in pieces. The servers go on between them. */
  timelineInPieces(): AsyncIterable<string> | null;
  /** Returns the run's virtual time, in µs since its beginning. */
  now(): number;
  /** What an observer sees now. */
  survey(): Survey;
  /** Returns for how long, and in which periods, clients could not be served. */
  service(): Service;
  /** Lets so many microseconds pass without waiting for them, or fewer if `isDone` says so. */
  skip(us: number, isDone?: () => boolean): Promise<void>;
  /** Skips time up to a matching note, and returns it. Null when none comes in time. */
  skipToNote(awaited: AwaitedNote): Promise<Note | null>;
  /** How many milliseconds the run's next event is late; 0 while it is in time. */
  overdue(): number;
  /** Resolves when the engine has thrown and the run has ended. */
  readonly ended: Promise<void>;
  /** Why the run has ended by itself, or null. */
  broken(): string | null;
  close(): Promise<void>;
}

/** The components of a bridge, which need each other. */
interface BridgeComponents {
  readonly simulation: Simulation;
  readonly seed: number;
  readonly host: string;
  readonly notes: Notes;
  readonly ports: Ports;
  /** The real bus ports. Null unless real servers may join. */
  readonly buses: Buses | null;
  broken: string | null;
}

const SLIPPED =
  "Hashslot gets too little processor time. The servers go on more slowly, and their clocks fall behind the machine's.";

export async function startBridge(options: BridgeOptions): Promise<Bridge> {
  const { config, control } = options;
  const parts = createBridgeComponents(options);
  const { simulation, ports, buses } = parts;
  const held: { control?: Server; feed?: Feed } = {};
  const end = async (): Promise<void> => {
    if (ports.clock) stopClock(ports.clock);
    await Promise.all([
      closePorts(ports),
      buses && shutBuses(buses),
      held.feed?.finish().then(() => held.control && endControl(held.control)),
    ]);
  };
  const ending = endingOf();
  const guardMemory = createMemoryGuard();
  const inside = new Set<string>();
  ports.isInside = (ip, at) => {
    if (!inside.has(`${ip}:${at}`))
      for (const address of Object.values(addressesOf(simulation))) inside.add(address);
    return inside.has(`${ip}:${at}`);
  };
  try {
    for (const { name } of listeners(simulation)) await openPorts(parts, name);
    const begin = sinceStart(config);
    simulation.runUntil(begin ?? (0 as Instant));
    ports.clock = startClock(simulation, {
      epoch: begin === null ? null : config['start-time'] * 1000,
      afterTurn() {
        flush(ports, 'ready');
        if (ports.clock) guardMemory(ports.clock);
      },
      onSlip: () => emitWarning(SLIPPED),
      onPanic(error) {
        parts.broken = error instanceof Error ? (error.stack ?? error.message) : String(error);
        ending.resolve();
      },
    });
    if (buses) {
      buses.clock = ports.clock;
      actNow(ports.clock, { type: 'bus', does: 'begin' });
    }
    const bridge = bridgeOf(parts, ports.clock, { end, ended: ending.promise });
    if (control === null) return bridge;
    held.feed = createFeed(ports.clock, { type: 'world', config, seed: options.seed });
    held.control = createControl({ steered: bridge, feed: held.feed, site: options.site });
    return Object.assign(bridge, { control: await listenForControl(held.control, control) });
  } catch (error) {
    await end();
    throw error;
  }
}

/**
 * Returns the µs that have passed since the run's start time, a whole second. Null if the run is set on
 * another day.
 */
function sinceStart(config: Config): Instant | null {
  const passed = unixMs() * 1000 - config['start-time'] * 1_000_000;
  return passed >= 0 && passed < MAX_HASTE_US ? (passed as Instant) : null;
}
const MAX_HASTE_US = 10_000_000;

function createBridgeComponents({ config, seed, host, bus }: BridgeOptions): BridgeComponents {
  const notes = createNotes();
  const ports = createPorts(host, config.deployment === 'cluster' ? 'RESTORE-ASKING' : 'RESTORE');
  const buses = bus ? createBuses(host) : null;
  const simulation = create(config, seed, {
    checkers: promises,
    listener: {
      note(note) {
        notes.hear(note);
        onNote(ports, note);
        if (ports.clock) followIntake(ports.clock.simulation, ports.lines, note);
        if (buses) onBusNote(buses, note);
        followProcess(parts, note);
      },
    },
  });
  const parts: BridgeComponents = { simulation, seed, host, notes, ports, buses, broken: null };
  return parts;
}

/** Opens the port of a server, and of a node also its bus port. */
async function openPorts({ simulation, ports, buses }: BridgeComponents, name: string): Promise<void> {
  const process = listeners(simulation).find((one) => one.name === name);
  if (process === undefined) return;
  await openPort(ports, name, process.addresses.client.port);
  if (buses && process.kind === 'node') await openBus(buses, name, process.addresses.bus.port);
}

/** Closes a process's ports when it ends, and opens them when it starts. */
function followProcess(parts: BridgeComponents, note: Note): void {
  switch (note.type) {
    case 'killed':
    case 'unplugged':
    case 'exited':
      closePort(parts.ports, note.process);
      if (parts.buses) closePort(parts.buses, note.process);
      return;
    case 'restarted':
    case 'added':
      // If another program has taken the port meanwhile, the server cannot be reached, like a real one that could not bind.
      openPorts(parts, note.process).catch(() => {});
      return;
    default:
  }
}

function bridgeOf(
  parts: BridgeComponents,
  clock: WallClock,
  { end, ended }: { readonly end: () => Promise<void>; readonly ended: Promise<void> },
): Bridge {
  const { simulation, seed, host, notes, ports } = parts;
  let lastActed = 1;
  return {
    config: simulation.config,
    host,
    seed,
    control: null,
    notes,
    ended,
    addresses: () => addressesOf(simulation),
    act(action) {
      if (changesDeployment(action)) return { error: refusalText({ why: 'hasPrograms', about: '' }) };
      catchUp(clock);
      const { now } = simulation;
      const next = notes.last() + 1;
      const error = actNow(clock, withPrograms(action, simulation));
      if (error === null) lastActed = next;
      return error === null ? { at: now } : { error };
    },
    lastActed: () => lastActed,
    lastRefusal: () => (clock.stopped ? null : clock.refused),
    state: () => stateOf(simulation),
    timeline() {
      const timeline = readTimeline(clock.timeline);
      if (timeline === null) return null;
      const { head, end } = transcriptEnvelopeOf(simulation);
      return [head, linesOf(timeline), end].join('');
    },
    timelineInPieces() {
      const actions = readInTurns(clock.timeline);
      return actions && textOf(transcriptEnvelopeOf(simulation), actions);
    },
    survey: () => simulation.survey(),
    service: () => simulation.service(),
    now: () => simulation.now,
    skip: (us, isDone) => skip(ports, us, isDone),
    skipToNote: (awaited) => skipToNote(ports, notes, awaited),
    overdue: () => overdue(clock),
    broken: () => parts.broken,
    close: end,
  };
}

interface TranscriptEnvelope {
  readonly head: string;
  readonly end: string;
}

/** Returns the text before and after the actions in the transcript of a run that ends now. */
function transcriptEnvelopeOf(simulation: Simulation): TranscriptEnvelope {
  const { config, seed, now: end } = simulation;
  const text = copyRun({ config, seed, timeline: [], end }, `hash ${simulation.hash()}`);
  const lastLine = text.lastIndexOf('run until=');
  return { head: text.slice(0, lastLine), end: text.slice(lastLine) };
}

const linesOf = (actions: readonly TimedAction[]): string =>
  actions.map((timed) => `at ${printTimed(timed)}\n`).join('');

async function* textOf(
  { head, end }: TranscriptEnvelope,
  actions: AsyncIterable<readonly TimedAction[]>,
): AsyncGenerator<string> {
  yield head;
  for await (const some of actions) yield linesOf(some);
  yield end;
}

function endingOf(): { readonly promise: Promise<void>; readonly resolve: () => void } {
  let resolve = (): void => {};
  const promise = new Promise<void>((done) => {
    resolve = done;
  });
  return { promise, resolve };
}

/** Listens on loopback, wherever the servers listen. Returns the control's address. */
async function listenForControl(server: Server, port: number): Promise<string> {
  await new Promise<void>((done, failed) => {
    server.once('error', failed);
    server.listen({ host: '127.0.0.1', port }, done);
  });
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function endControl(server: Server): Promise<void> {
  server.closeAllConnections();
  return new Promise((done) => void server.close(() => done()));
}

/** The processes that listen: servers and sentinels. */
const listeners = ({ state: { processes } }: Simulation): Simulation['state']['processes'] =>
  processes.filter(({ kind }) => kind === 'node' || kind === 'server' || kind === 'sentinel');

/**
 * Adds `clients` to a side of a cut that has `*`. That means only the existing processes, and `clients`
 * begins with the first real connection.
 */
function withPrograms(action: Action, { processes }: Simulation): Action {
  if (action.type !== 'cut' || [...processes, ...action.from, ...action.to].includes(CLIENTS)) return action;
  const widened = (side: readonly string[]) => (side.includes(EVERYBODY) ? [...side, CLIENTS] : side);
  return { ...action, from: widened(action.from), to: widened(action.to) };
}

const addressesOf = (simulation: Simulation): Record<string, string> =>
  Object.fromEntries(
    listeners(simulation).map(({ name, addresses: { client } }) => [name, `${client.ip}:${client.port}`]),
  );

function stateOf(simulation: Simulation): ReturnType<Bridge['state']> {
  const survey = simulation.survey();
  const { nodes, sentinels } = survey;
  const violations = simulation.violations();
  return {
    at: simulation.now,
    nodes: [...nodes, ...sentinels].map((view) => {
      const { name: id, address, process, role } = view;
      return { id, address, process, role, view };
    }),
    totals: { ...totalsOf(simulation, survey), ...waitTotalsOf(simulation.state) },
    checkers: { ok: violations.length === 0, violations },
  };
}
