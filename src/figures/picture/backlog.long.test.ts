// The generated headline and the note at a replica say the same about the backlog, throughout random breaks.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../i18n/en/index.ts';
import { chanceFrom } from '../../node/cli/swarm/faults.ts';
import { saidAt } from './moment.ts';
import { ran } from './testdata/paused.ts';
import { watch } from './watch.ts';
import { carryOut } from './work.ts';

const STEP_US = 250_000;

/** For each thing that a headline says of the backlog, the notes at the replica that would contradict it. */
const contradictions = [
  ['too long for', ['needsPartial', 'gotPartial']],
  ['still in the backlog', ['pastBacklog', 'needsFull', 'gotFull']],
] as const;

function randomBreaks(seed: number): string[] {
  const chance = chanceFrom(seed);
  const oneBreak = (): string[] => [
    ...(chance(3) > 0
      ? ['cut n1 | n2', `run for=${500 + chance(9000)}ms`, 'heal']
      : [chance(2) > 0 ? 'node n1 CLIENT KILL TYPE replica' : 'node n2 CLIENT KILL TYPE master']),
    `run for=${100 + chance(4000)}ms`,
  ];
  return [
    `replication replicas=1 rate=2 reads=0% value-size=3000 repl-backlog-size=16kb repl-timeout=2 repl-ping-replica-period=1 repl-diskless-sync-delay=${chance(3)} seed=${seed}`,
    'run for=1s',
    ...[1, 2, 3, 4].flatMap(oneBreak),
    'run for=4s',
  ];
}

/** Returns the line below the headline and the kind of note at n2, for each step of a run. */
function* instantsOf(lines: readonly string[]) {
  const { triple } = ran(lines);
  const watcher = watch(triple, null);
  const instants = [];
  for (let at = 0; at < triple.end; at += STEP_US) {
    const { line } = saidAt(yield* watcher.momentAt(at), en, false);
    const data = yield* watcher.dataWith({ tiles: { servers: ['n1', 'n2'], keys: 0 } });
    const note = data?.tiles?.rows.find(({ name }) => name === 'n2')?.catchUp?.kind;
    instants.push({ at, line, note, lines });
  }
  return instants;
}

test('no note contradicts what the headline says of the backlog', () => {
  const instants = Array.from({ length: 8 }, (_, seed) => carryOut(instantsOf(randomBreaks(seed)))).flat();
  for (const [phrase, notes] of contradictions) {
    const saying = instants.filter(({ line, note }) => note && line?.includes(phrase));
    expect(saying.length, phrase).toBeGreaterThan(0);
    expect(saying.filter(({ note }) => notes.some((each) => each === note)).slice(0, 3)).toEqual([]);
  }
});
