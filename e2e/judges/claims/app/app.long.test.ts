// The runs that the topics about the application tell. Their judges check every screen; the last one is read here.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../../../src/i18n/en/index.ts';
import { catalogue as ko } from '../../../../src/i18n/ko/index.ts';
import { offerContextOf } from '../../../../src/offers/actions/context.ts';
import { chooseMitigation } from '../../../../src/offers/mitigation/mitigation.ts';
import { mitigatedRun } from '../../../../src/offers/mitigation/mitigationReplay.ts';
import { configAtStart } from '../../../../src/engine/config.ts';
import { chapterText } from '../../../../src/story/chapters/text.ts';
import { sentenceOf } from '../../../../src/story/sentence/index.ts';
import { situationOf } from '../../../../src/worker/director/situation.ts';
import { checkResult } from '../../compare/resultClaim.ts';
import { runForClaims } from '../../runs/randomRun.ts';
import type { Screen } from '../../runs/screens.ts';
import { checkClaims } from '../checkClaims.ts';
import { chapterJudge, chaptersOn } from '../chapters/index.ts';
import type { ClaimJudge } from '../claim.ts';
import { runOf } from '../judged.ts';
import { appJudge } from './index.ts';

const cache = 'app=cache rate=200 preload=1000 client-retry=no save="" seed=7\nrun until=2s';
const killed = [`standalone ${cache}`, 'kill n1', 'run for=5s'];
const back = [...killed, 'restart n1', 'run for=6s'];
const shop = (more: string) =>
  `sentinel replicas=1 down-after-milliseconds=3000 app=orders ${more} seed=7\nrun until=12.5s`;
const unanswered = ['cut n1 -> w1', 'run for=1s', 'kill n1', 'run for=12s'];
const fixed = [shop('rate=20 client-discovery=fixed'), 'kill n1', 'run for=8s', 'restart n1', 'run for=20s'];
const failedOver = [shop('rate=20'), 'kill n1', 'run for=10s'];
const doubled = [shop('rate=1 client-timeout=10s'), ...unanswered];
const cluster = `cluster masters=3 replicas=1 cluster-node-timeout=3000 ${cache}`;

function lastScreenOf(lines: readonly string[], judges: readonly ClaimJudge[]): Screen {
  let last: Screen | undefined;
  const reader: ClaimJudge = { ...appJudge, statements: (screen) => ((last = screen), []) };
  expect(checkClaims(runOf(lines.join('\n')), [...judges, reader])).toEqual([]);
  return last as Screen;
}

test.each<[string, string[]]>([
  ['Your site works / ', [`standalone ${cache}`]],
  [
    'Your site is down / Every query waits so long in the database’s queue that your app gives up. n1 is dead',
    killed,
  ],
  [
    'Redis is back, but your site is still down / The database answers too late, so nothing refills the empty cache.',
    back,
  ],
  ['/ The database can keep up now', [...back, 'workload rate=80', 'run for=2s']],
  [
    'With fewer visitors, pages load again / The traffic was lowered from 200 to 80 a second.',
    [...back, 'workload rate=80', 'run for=12s'],
  ],
  ['Pages fail / Too many reads miss', [`standalone ${cache}`, 'workload rate=400 keys=2000', 'run for=5s']],
  [
    '/ Redis refuses to refill the cache',
    [`standalone cache-ttl=5s ${cache}`, 'node n1 CONFIG SET min-replicas-to-write 1', 'run for=8s'],
  ],
  [
    'n1 is dead, but pages still load / A third of the reads go to the database.',
    [cluster, 'kill n1', 'run for=2s'],
  ],
  ['You turned retries on / ', [`standalone ${cache}`, 'workload client-retry=yes', 'run for=1s']],
  ['Your app takes orders / ', [`standalone ${cache}`, 'workload app=orders', 'run for=1s']],
  ['/ It keeps one list on each master', [cluster, 'workload app=orders rate=20', 'run for=7s']],
  [
    'rders fail / n4 is the new master',
    [
      'cluster masters=3 replicas=1 cluster-node-timeout=3000 app=orders rate=20 seed=7',
      'run until=4s',
      'kill n1',
      'run until=9.6s',
    ],
  ],
  [
    'Orders go to the old master / n2 has replaced n1, and does not get them. ',
    [...fixed.slice(0, -1), 'run for=3s'],
  ],
  ['failed orders were placed anyway', [shop('rate=5 client-timeout=10s client-retry=no'), ...unanswered]],
  ['Orders fail / ', [shop('rate=20'), 'kill n1', 'run for=3s']],
  ['Orders wait for Redis / ', [shop('rate=20 client-timeout=10s'), 'kill n1', 'run for=2s']],
  ['Orders go through again / ', failedOver],
  [
    'The failover worked, but your app did not follow / It keeps n1’s address, and n1 is a replica now.',
    fixed,
  ],
  ['n1 is a replica now. Orders fail.', fixed],
  [
    'The failover worked, but your site is down / Your app keeps n1’s address, and n1 is dead.',
    [
      `sentinel replicas=1 down-after-milliseconds=3000 client-discovery=fixed ${cache}`,
      'kill n1',
      'run for=15s',
    ],
  ],
  ['Order 14 was placed twice / Its OK never arrived, so your app sent it again.', doubled],
  ['Order 14 failed, but was placed / ', [shop('rate=1 client-timeout=10s client-retry=no'), ...unanswered]],
  ['orders are lost / The', [shop('rate=20 save=""'), 'cut n1 | n2', 'run for=1s', 'kill n1', 'run for=10s']],
])('%s', (expected, lines) => {
  const screen = lastScreenOf(lines, [appJudge, chapterJudge]);
  const story = chaptersOn(screen)
    .map((chapter) => chapterText(chapter, en).title)
    .join('\n');
  const { headline, line } = sentenceOf(screen.look, en, { mode: 'playground' });
  expect(`${headline} / ${line}`).toContain(expected);
  expect(story).not.toMatch(/writes? (?:is|are|was|were) lost/);
  expect(JSON.stringify(sentenceOf(screen.look, ko, { mode: 'playground' }).line)).not.toMatch(
    /undefined|NaN/,
  );
});

test.each<[string, string[], RegExp]>([
  ['lessTraffic', back, /^With the old setting, service has not recovered/],
  [
    'replica',
    [...back, 'workload rate=80', 'run for=12s'],
    /^With the new setting, (?:no|fewer) pages? fails?$/,
  ],
  ['followMaster', fixed, /^With the old setting, service has not recovered/],
  ['longerTimeout', failedOver, /^With the new setting, no order fails$/],
  ['noRetry', doubled, /^With the new setting, no order is placed twice, but /],
])('the remedy %s is judged in the application’s words', (kind, lines, answer) => {
  const { look, run } = lastScreenOf(lines, []);
  const context = offerContextOf({ ...look, nodes: [...look.nodes, ...look.sentinels] });
  const mitigation = chooseMitigation(context, look.notes, { ...run.simulation.survey().totals, past: [] });
  expect(mitigation?.kind).toBe(kind);
  if (!mitigation) return;
  const own = { config: configAtStart(run.simulation.config), seed: 7, timeline: run.timeline };
  const remedied = { ...own, ...mitigatedRun(own, mitigation) };
  const { sentence, caveat } = checkResult([own, remedied], mitigation.since ?? mitigation.from);
  expect(sentence).toMatch(answer);
  expect(caveat === '').toBe(kind === 'followMaster');
});

test('the story gives lost orders their cause, and a recovery no duration', () => {
  const story = chaptersOn(lastScreenOf(fixed, [])).map((chapter) => chapterText(chapter, en));
  expect(story.find(({ title }) => title.endsWith('orders are lost'))?.line).toMatch(
    /^The last server with them/,
  );
  expect(story.find(({ title }) => title.endsWith('again'))?.line).toMatch(/^\d+ orders failed\.$/);
});

test('the timeline is red for as long as pages fail', () => {
  const down = lastScreenOf(back, []).look;
  expect(down.strip).toMatchObject({ unserved: [[2_000_000, down.at]], open: true });
  for (const rate of [80, 0]) {
    const { strip, at } = lastScreenOf([...back, `workload rate=${rate}`, 'run for=12s'], []).look;
    const end = strip.unserved.at(-1)?.[1];
    expect(strip.open).toBe(false);
    expect(end).toBeGreaterThan(down.at);
    expect(end).toBeLessThan(at - 1_000_000);
  }
});

test('playback waits while the database’s queue drains, but not in a lasting overload', () => {
  const waitAfter = (...lines: string[]) =>
    situationOf(lastScreenOf(lines, []).run.simulation.survey(), 'standalone').waiting;
  expect(waitAfter(...back)).toBe('nothing');
  expect(waitAfter(...back, 'workload rate=80', 'run for=4s')).toBe('load');
});

test.each([1, 2, 3, 4, 5, 6, 7, 8])('random run %i with a job', (seed) => {
  expect(checkClaims(runForClaims(seed, 'app'), [appJudge])).toEqual([]);
});

test('“No page failed” is not said while queries that will fail still wait', () => {
  const world = 'cluster masters=3 replicas=1 app=cache rate=200 preload=1000 client-retry=no save="" seed=7';
  const said: string[] = [];
  const reader: ClaimJudge = {
    ...appJudge,
    statements: (screen) => (said.push(sentenceOf(screen.look, en, { mode: 'playground' }).line), []),
  };
  checkClaims(runOf(`${world}\nrun until=3s\nkill n1\nrun for=30s`), [reader]);
  expect(said.join()).toMatch(/\d+ pages failed/);
  expect(said.join()).not.toContain('No page failed');
});

test('failed orders are no failed pages after a change of job', () => {
  const { clients, totals } = lastScreenOf(
    [...failedOver, 'workload app=cache', 'run for=1s'],
    [],
  ).run.simulation.survey();
  expect(totals.app?.failed).toBeGreaterThan(0);
  expect(clients.find(({ app }) => app)?.app).toMatchObject({ pagesFailed: 0 });
});
