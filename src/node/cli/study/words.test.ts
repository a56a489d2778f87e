// The words of a study: settings that are compared, limits, and what is lost in a reported cluster.
import { expect, test } from 'vitest';
import { isMistake, parseTranscript } from '../../../runs/transcript';
import { argumentsOf } from '../command';
import { commands } from '../commands';
import { transcriptFrom } from './from';
import { failureIn, parseLimit } from './limit';
import { readOptions } from './options';
import type { Done, Study } from './plan';
import { blocksOf } from './vary';

const STORY = '# a story\ncluster masters=3 cluster-node-timeout=5000 seed=4\nkill n1\nrun for=9s';
const worlds = (vary: readonly string[]): readonly (string | undefined)[] =>
  blocksOf('story.txt', STORY, vary).map(({ transcript }) => transcript.split('\n')[1]);

test('--vary changes the first line only, and combines several settings', () => {
  expect(worlds(['cluster-node-timeout=1000,2000'])).toEqual([
    'cluster masters=3 seed=4 cluster-node-timeout=1000',
    'cluster masters=3 seed=4 cluster-node-timeout=2000',
  ]);
  const settings = blocksOf('', STORY, ['latency=1ms,5ms', 'appendonly=yes,no']).map(
    ({ setting }) => setting,
  );
  expect(settings).toEqual([
    'latency=1ms appendonly=yes',
    'latency=1ms appendonly=no',
    'latency=5ms appendonly=yes',
    'latency=5ms appendonly=no',
  ]);
});

test.each([
  [
    'cluster-node-timeout=soon',
    '--vary cluster-node-timeout=soon: cluster-node-timeout: expected a whole number',
  ],
  ['cluster-node-timeout', '--vary takes a setting and its values'],
  ['masters=3,,5', '--vary takes a setting and its values'],
  ['masters=3,3', '--vary masters: 3 is given twice'],
  ['seed=1,2', '--vary takes any setting but seed'],
])('--vary %s is refused', (vary, why) => {
  expect(() => worlds([vary])).toThrow(why);
});

const done = (seed: number, outage: number | null, writesLost: number): Done => ({
  block: 0,
  seed,
  outage,
  writesLost,
  agreement: outage,
  elected: [],
});
const study: Study = { by: '', blocks: blocksOf('', STORY, []), firstSeed: 1, runs: 4 };
const runs = [done(1, 5_000_000, 0), done(2, 7_000_000, 3), done(3, 6_000_000, 9), done(4, null, 0)];
const worst = (limit: string): string => {
  const failure = failureIn(study, [parseLimit(limit)], runs);
  return failure ? `${failure.limit}: ${failure.runs}, worst ${failure.worst.seed}` : 'none';
};

test('--fail finds the runs that match, and the worst of them', () => {
  expect(worst('lost > 0')).toBe('lost > 0: 2, worst 3');
  expect(worst('outage>=6s')).toBe('outage >= 6s: 3, worst 4');
  expect(worst('stuck > 0')).toBe('stuck > 0: 1, worst 4');
  expect(worst('lost > 9')).toBe('none');
});

test('the worst run is a transcript with its seed, which prints its results', () => {
  const { transcript } = failureIn(study, [parseLimit('lost > 0')], runs) ?? { transcript: '' };
  const script = parseTranscript(transcript);
  expect(isMistake(script) ? script : script.world.seed).toBe(3);
  expect(transcript).toContain(' show=killed,fail,promoted\n');
});

test.each(['lost', 'lost > many', 'mood > 1', 'outage > 2s now', ''])('--fail %j is refused', (limit) => {
  expect(() => parseLimit(limit)).toThrow('--fail takes lost, outage, promoted, agreement, stuck with');
});

const idOf = (digit: string): string => digit.repeat(40);
const NODES = `${idOf('a')} 10.0.1.1:6379@16379,cache-0.az-a.example myself,master - 0 0 1 connected 0-8191
${idOf('b')} 10.0.2.1:6379@16379,cache-1.az-b.example master - 0 0 2 connected 8192-16383
${idOf('c')} 10.0.2.2:6379@16379,cache-2.az-b.example slave ${idOf('a')} 0 0 1 connected
`;
const killed = (lose: readonly string[], pattern: string | null = null): readonly string[] =>
  transcriptFrom({ name: 'nodes.txt', text: NODES, lose, pattern })
    .transcript.split('\n')
    .flatMap((line) => /^at 3s kill (\S+)/.exec(line)?.[1] ?? []);

test('--lose takes a server by its name or address, and a whole zone', () => {
  expect(killed(['cache-0', '10.0.2.1:6379'])).toEqual(['cache-0', 'cache-1']);
  expect(killed(['zone-b'])).toEqual(['cache-1', 'cache-2']);
  expect(killed(['zone-2'], '10.0.*.0')).toEqual(['cache-1', 'cache-2']);
});

test('a server that is down already is lost, too, and lines that cannot be read are named', () => {
  const text = `${NODES}${idOf('d')} 10.0.2.3:6379@16379 slave,fail ${idOf('b')} 0 0 2 disconnected\n${idOf('e')} 10.0`;
  const { transcript, hints } = transcriptFrom({ name: '', text, lose: ['cache-0'], pattern: null });
  expect(transcript.match(/^at 3s kill .*$/gm)).toHaveLength(2);
  expect(hints).toEqual([
    'line 5 is left out: it is no known output',
    expect.stringContaining('does not run, so it is lost in any case'),
  ]);
});

test('what cannot be lost is refused with what can', () => {
  expect(() => killed(['cache-9'])).toThrow(
    '--lose cache-9 names no server. There are the servers cache-0, cache-1, cache-2, and the zones zone-a, zone-b',
  );
  expect(() => killed([])).toThrow('say with --lose which servers fail. There are the servers cache-0');
  expect(() => killed(['cache-0'], 'rack-*')).toThrow('--zones takes a name with *');
  expect(() => transcriptFrom({ name: 'x', text: 'hello', lose: [], pattern: null })).toThrow(
    'x: expected what',
  );
});

test.each([
  [['a.txt', '--shard', '17/16'], '--shard takes 1/N to N/N, such as 3/16; not 17/16'],
  [
    ['a.txt', '--shard=1/2', '--fail=lost > 0'],
    '--shard and --fail cannot be used together; give it to --merge',
  ],
  [
    ['--merge', 'a', '--runs', '5'],
    '--merge and --runs cannot be used together; the files say what was studied',
  ],
  [['a.txt', '--runs', '0'], '--runs takes 1 to 1000000, not 0'],
  [['a.txt', '--lose', 'n1'], '--lose needs --from'],
  [[], 'a FILE is missing'],
])('%j is refused', (argv, why) => {
  expect(() => readOptions(argumentsOf(commands.study, argv))).toThrow(why);
});
