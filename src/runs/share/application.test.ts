// A run with a job, in each form in which it is stored, compared or quoted.
import { expect, test } from 'vitest';
import { answer, create } from '../../engine/index.ts';
import { createPlayer, runUntil } from '../timeline/index.ts';
import { copyRun, describeHint, isMistake, parseTranscript, runTranscript } from '../transcript/index.ts';
import { run } from '../transcript/testdata/transcripts.ts';
import { runOf } from '../urls/address.ts';
import { printLink } from './codec.ts';
import { otherWorld } from '../scenarios/compared.ts';
import { printFile, readFile } from './file.ts';
import { readLink } from './readLink.ts';
import { isRefusal } from './refusal.ts';
import { readView } from './sharedView.ts';
import { printTotals, totalsOf } from '../totals.ts';

const { triple, hash } = run(
  [
    'standalone app=cache rate=10 cache-ttl=5s database-rate=50 client-retry=no client-discovery=fixed',
    'run for=1s',
    'workload app=orders client-retry=yes client-timeout=2s database-timeout=300ms',
    'run for=1s',
    'workload client-retry=no client-discovery=auto',
    'run for=1s',
  ].join('\n'),
);
const world = { ...triple, preset: null, from: triple.end };

test('a copied transcript is the same run', () => {
  expect(run(copyRun(triple))).toMatchObject({ triple, hash });
});

test('a link and a file open the same run, whose totals a figure can quote', async () => {
  const shared = runOf(world, readView({})) ?? expect.fail();
  for (const read of [await readLink((await printLink(shared)) ?? ''), readFile(printFile(shared))]) {
    if (isRefusal(read)) throw new Error(JSON.stringify(read));
    const player = createPlayer(create, { ...read, actions: read.timeline });
    runUntil(player, read.at);
    const { simulation } = player;
    expect(simulation.hash()).toBe(hash);
    const printed = printTotals(totalsOf(simulation, simulation.survey()));
    expect(Number(printed['app.ordersConfirmed'])).toBeCloseTo(20, -1);
  }
});

test('the list of writes has a row for each lost order', () => {
  const lost = run('standalone app=orders rate=10 save=""\nrun for=1s\nkill n1\nrun for=1s').triple;
  const player = createPlayer(create, { ...lost, actions: lost.timeline });
  runUntil(player, lost.end);
  const question = { kind: 'ledger', count: Infinity, lostOnly: true } as const;
  const page = player.simulation.read((seen) => answer(question, { ...seen, notes: [] }));
  const { ordersLost = 0 } = player.simulation.survey().totals.app ?? {};
  expect(ordersLost).toBeGreaterThan(7);
  expect(page).toMatchObject({
    rows: Array.from({ length: ordersLost }, (_, at) => ({ command: `RPUSH orders:1 ${at + 1}` })),
  });
});

test('a compared world has the same job and the same client', () => {
  const work = { app: 'cache', 'database-rate': 50, 'client-retry': false, 'client-discovery': 'fixed' };
  expect(otherWorld('sentinel', world)?.config).toMatchObject(work);
});

test.each([
  ['standalone app=shop', /app/],
  ['standalone client-retry=twice', /client-retry/],
  ['standalone\nworkload database-rate=0', /database-rate/],
  ['standalone\nworkload client-discovery=never', /client-discovery/],
  ['standalone app=orders cache-ttl=5s', /^cache-ttl=5s changes nothing/],
  ['standalone app=cache reads=50%', /^reads=50% changes nothing/],
  ['standalone cache-ttl=5s reads=50%\nworkload app=cache', /^$/],
])('%j is answered with %s', (text, expected) => {
  const script = parseTranscript(text);
  if (isMistake(script)) return expect(script.message).toMatch(expected);
  const done = runTranscript(script);
  expect(isMistake(done) ? done.message : script.hints.map(describeHint).join()).toMatch(expected);
});
