// The judge of service. Each client of a random run also writes and reads a new key in every range of slots, ten times a second.
// The gaps between their acknowledgements must agree with the engine's outages. Boundary: uses nothing of engine/availability.
import { keySlot, workloadIn } from '../../../src/engine/index.ts';
import type { Instant, Note } from '../../../src/engine/index.ts';
import { nodesOf } from '../../../src/engine/checkers/world.ts';
import type { NoteNumber } from '../../../src/engine/kernel/process.ts';
import type { RunState } from '../../../src/engine/kernel/state.ts';
import { holdInput } from '../../../src/engine/kernel/inputOrder.ts';
import type { Finding } from '../claims/checkClaims.ts';
import { actionOf, randomRun, transcriptOf } from '../runs/randomRun.ts';
import type { RandomRun } from '../runs/randomRun.ts';
import type { Fork } from '../runs/screens.ts';

const PERIOD = 100_000;
/** A longer time without an acknowledgement is a gap: one period, and one retry or retransmission. */
const GAP = 3 * PERIOD;
/**
 * How long engine and probes may disagree at a stretch. The engine says that a client finds a server which works. On the way, the
 * client may ask a silent one and lose its timeout (1 s), and then wait until it may load the slots again (1 s). Probes see
 * an edge up to one gap early or late.
 */
export const TOLERANCE = 1_000_000 + 1_000_000 + GAP;

export interface Tick {
  readonly at: number;
  /** Out of service: by the engine, and by the probes. */
  readonly computed: boolean;
  readonly observed: boolean;
  readonly detail: string;
}

const tags = new Map<number, number>();
for (let tag = 0; tags.size < 16_384; tag++) tags.set(keySlot(String(tag)), tag);

/** The first slot of each range in any node's table, and each open slot with the one after it. */
function slotsIn(state: RunState): ReadonlySet<number> {
  const slots = nodesOf(state).flatMap(({ cluster: { ownership, migrating } }) => [
    ...ownership.firsts,
    ...[...migrating.keys()].flatMap((slot) => [slot, Math.min(slot + 1, 16_383)]),
  ]);
  return new Set([0, ...slots]);
}

/** One slot of each owner in any node's table. A cluster that has just been made may have thousands of ranges. */
function oneSlotOfEachOwner(state: RunState): ReadonlySet<number> {
  const slots = nodesOf(state).flatMap(({ cluster: { ownership } }) => [
    ...new Map(ownership.firsts.map((first, index) => [ownership.owners[index], first])).values(),
  ]);
  return new Set([0, ...slots]);
}

/** Probes are told apart by the cause that they carry. These numbers are above those of all notes. */
const FIRST_PROBE = 1e9;

/** Puts commands directly into the clients' input, because an action would make the engine check service. Returns their streams. */
function send(state: RunState, command: 'SET' | 'GET', sent: string[], slots = slotsIn(state)): string[] {
  const first = sent.length;
  state.processes.forEach(({ kind, name }, index) => {
    if (kind !== 'client' && (kind !== 'workload' || command === 'GET')) return;
    for (const slot of slots) {
      const cause = (FIRST_PROBE + sent.length) as NoteNumber;
      const argv = [
        command,
        `{${tags.get(slot)}}${cause}`,
        ...(command === 'SET' ? ['x', 'PX', '5000'] : []),
      ];
      const action = { type: 'command', argv };
      sent.push(`${name} ${command} ${slot}`);
      holdInput(state, index, { type: 'action', action, cause });
    }
  });
  return sent.slice(first);
}

function answersIn(notes: readonly Note[], sent: readonly string[]): ReadonlyMap<string, readonly number[]> {
  const answers = new Map(sent.map((stream) => [stream, [] as number[]]));
  for (const note of notes)
    if (note.type === 'writeAcknowledged' || (note.type === 'reply' && note.reply.type === 'bulk'))
      answers.get(sent[(note.causes.at(-1) ?? 0) - FIRST_PROBE] ?? '')?.push(note.at);
  return answers;
}

type Round = Omit<Tick, 'observed'> & { readonly streams: readonly string[] };

export function probe(seed: number): {
  readonly run: RandomRun;
  readonly writes: Tick[];
  readonly reads: Tick[];
  /** The writes that make the time without service: while a workload runs, only its own (V4). */
  readonly counted: Tick[];
} {
  const run = randomRun(seed, { config: { rate: 0 } });
  const { simulation } = run;
  for (const name of seed % 3 === 0 ? ['c1', 'c2'] : ['c1']) simulation.act(actionOf(`client ${name} PING`));
  const sent: string[] = [];
  const writes: Round[] = [];
  const reads: Round[] = [];
  const counted: Round[] = [];
  for (let at = PERIOD, unreadable = 0; run.step(at);) {
    if (simulation.now < at) continue;
    const { blocker, missingReads } = simulation.service();
    const detail = blocker ? `${blocker.cause} at ${blocker.node}` : 'writes succeed';
    const round = { at, computed: blocker !== null, detail, streams: send(simulation.state, 'SET', sent) };
    const hasTraffic = (workloadIn(simulation.state)?.workload?.rate ?? 0) > 0;
    writes.push(round);
    counted.push({ ...round, streams: round.streams.filter((one) => !hasTraffic || one.startsWith('w1 ')) });
    // The workload notes no replies, so its reads cannot be seen.
    if (!simulation.processes.includes('w1'))
      reads.push({
        at,
        computed: missingReads > unreadable,
        detail,
        streams: send(simulation.state, 'GET', sent),
      });
    [at, unreadable] = [at + PERIOD, missingReads];
  }
  const answers = answersIn(run.notes, sent);
  const tickOf = ({ at, computed, detail, streams }: Round): Tick => {
    const silent = streams.find(
      (stream) => !answers.get(stream)?.some((time) => Math.abs(time - at) <= GAP / 2),
    );
    return {
      at,
      computed,
      observed: silent !== undefined,
      detail: `${detail}; ${silent ?? 'no probe'} is unanswered`,
    };
  };
  return { run, writes: writes.map(tickOf), reads: reads.map(tickOf), counted: counted.map(tickOf) };
}

/** Lets a new client probe a run for so long, and returns the longest time (µs) for which its writes to some slot fail. */
export function longestWriteOutage(
  { simulation, notes }: Fork,
  span: number,
  afterRound?: () => void,
): number {
  simulation.act(actionOf('client c9 PING'));
  const sent: string[] = [];
  const rounds: { readonly at: number; readonly streams: readonly string[] }[] = [];
  for (const end = simulation.now + span; simulation.now < end;) {
    const streams = send(simulation.state, 'SET', sent, oneSlotOfEachOwner(simulation.state)).filter(
      (stream) => stream.startsWith('c9 '),
    );
    rounds.push({ at: simulation.now, streams });
    simulation.runUntil((simulation.now + PERIOD) as Instant);
    afterRound?.();
  }
  const answers = answersIn(notes, sent);
  let [length, longest] = [0, 0];
  for (const { at, streams } of rounds) {
    const isServed = streams.every((one) => answers.get(one)?.some((time) => Math.abs(time - at) <= GAP / 2));
    length = isServed ? 0 : length + PERIOD;
    longest = Math.max(longest, length);
  }
  return longest;
}

/** The first tick of each disagreement that is longer than the tolerance. */
export function disagreements(ticks: readonly Tick[]): Tick[] {
  const most = TOLERANCE / PERIOD;
  let length = 0;
  return ticks.flatMap(({ computed, observed }, index) => {
    length = computed === observed ? 0 : length + 1;
    return length === most + 1 ? (ticks[index - most] ?? []) : [];
  });
}

/** `computed` and `observed` are the two figures for writes, µs. They may differ by the tolerance for each action of the run. */
export function checkService(seed: number): { findings: Finding[]; computed: number; observed: number } {
  const { run, writes, reads, counted } = probe(seed);
  const finding = (kind: string, why: string): Finding => ({
    kind,
    transcript: transcriptOf(run, `seed ${seed}, with probes: ${why}`),
  });
  const findings = Object.entries({ writes, reads }).flatMap(([what, ticks]) =>
    disagreements(ticks)
      .slice(0, 1)
      .map(({ at, computed, detail }) =>
        finding(`${what}/${computed ? 'invented' : 'missed'}`, `from ${at / 1e6} s, ${detail}`),
      ),
  );
  const computed = run.simulation.service().missing;
  const observed = PERIOD * counted.filter((tick) => tick.observed).length;
  const actions =
    run.timeline.length + run.notes.filter((note) => 'by' in note && note.by === 'chaos').length;
  if (Math.abs(computed - observed) > TOLERANCE * Math.max(1, actions))
    findings.push(finding('total', `${computed / 1e6} s by the engine, ${observed / 1e6} s by the probes`));
  return { findings, computed, observed };
}
