// The claim of a comparison's result: reads its English words and its strips, and checks them against runs that it
// counts itself, from the client's replies and the servers' lists.
import { expect } from 'vitest';
import { answer, create, elementsOf, keyCopies } from '../../../src/engine/index.ts';
import type { Instant, LedgerRow, Simulation } from '../../../src/engine/index.ts';
import { axisOf, drawStrip } from '../../../src/export/comparison/strip.ts';
import { measurePair } from '../../../src/runs/comparison/measurePair.ts';
import type { Both, ComparedRun, ComparisonResult } from '../../../src/runs/comparison/result.ts';
import { describeResult } from '../../../src/story/compare/resultText.ts';

const SECOND_US = 1_000_000;
const NAMES = ['the old setting', 'the new setting'] as const;

/** The words of each topic: beside a strip, and in the sentence. */
const topics = {
  failed: [/([\d,]+) failed/, /(?:request|page|order)s? fail/],
  writesLost: [/([\d,]+) writes? lost/, /writes? (?:is|are) lost/],
  keysLost: [/([\d,]+) initial keys? lost/, /initial keys? (?:is|are) lost/],
  ordersLost: [/([\d,]+) lost/, /orders? (?:is|are) lost/],
  ordersDoubled: [/([\d,]+) placed twice/, /placed twice/],
  writesAtRisk: [/([\d,]+) writes? at risk/, /at risk/],
} as const;
type Topic = keyof typeof topics;

const topicsOfJob: Readonly<Record<ComparisonResult['job'], readonly Topic[]>> = {
  none: ['failed', 'writesLost', 'keysLost', 'writesAtRisk'],
  orders: ['failed', 'ordersLost', 'ordersDoubled', 'writesAtRisk'],
  cache: ['failed'],
};

/** Returns the confirmed orders that no list has. Null if a server is down, since its disk may have them. */
function missingOrders(simulation: Simulation, rows: readonly LedgerRow[]): readonly LedgerRow[] | null {
  if (simulation.survey().nodes.some(({ process }) => process === 'dead')) return null;
  const copies = [...new Set(rows.map(({ key }) => key))].flatMap((key) =>
    simulation.read(({ run }) => keyCopies(run, key)),
  );
  const stored = new Set(
    copies.flatMap(({ stored: copy }) =>
      typeof copy?.value === 'object' ? elementsOf(copy.value).flat() : [],
    ),
  );
  return rows.filter(
    ({ failed, command }) => failed === null && !stored.has(command?.split(' ').at(-1) ?? ''),
  );
}

/** Plays a run up to `until` (µs), as the screen does, and counts it. */
function count({ config, seed, timeline }: ComparedRun, until: number) {
  const simulation = create(config, seed);
  const script = [...timeline];
  function totalsAt(at: number) {
    for (let next = script[0]; next && next.at < at; script.shift(), next = script[0]) {
      simulation.runUntil(next.at);
      simulation.act(next.action);
    }
    simulation.runUntil(at as Instant);
    const { app, ...totals } = simulation.survey().totals;
    const { ordersLost = 0, ordersDoubled = 0, failed = totals.errors } = app ?? {};
    return { ...totals, ordersLost, ordersDoubled, failed };
  }
  const earlier = totalsAt(Math.max(0, until - 2 * SECOND_US));
  const totals = totalsAt(until);
  const page = simulation.read((run) =>
    answer({ kind: 'ledger', count: 1e6, lostOnly: false }, { ...run, notes: [] }),
  );
  const rows = page?.kind === 'ledger' ? page.rows : [];
  const isServed = simulation.isServed();
  return {
    totals,
    isServed,
    isDown:
      !isServed || totals.failed > earlier.failed || (config.app !== 'cache' && totals.writesAtRisk > 0),
    failedOrders: config.app === 'orders' ? rows.filter(({ failed }) => failed !== null) : null,
    lostOrders: config.app === 'orders' ? missingOrders(simulation, rows) : null,
  };
}

type Counted = ReturnType<typeof count>;

/** Returns each topic that a sentence names, and whether it says that side B has less of it. */
function claimsOf(said: string): readonly (readonly [topic: Topic | 'outage', isLess: boolean])[] {
  if (said === 'orders fail instead of getting lost')
    return [
      ['failed', false],
      ['ordersLost', true],
    ];
  if (said === 'orders get lost instead of failing')
    return [
      ['failed', true],
      ['ordersLost', false],
    ];
  return said
    .split(/, (?:but|and) /)
    .filter((clause) => !clause.includes('your keys'))
    .map((clause) => [
      (Object.keys(topics) as Topic[]).find((topic) => topics[topic][1].test(clause)) ?? 'outage',
      /\b(?:no|fewer|shorter)\b/.test(clause),
    ]);
}

function checkSentence(sentence: string, [a, b]: Both<Counted>, told: readonly Topic[]): void {
  expect(sentence).not.toMatch(/%|\d|\b(?:[AB]|w1|all|some|half|third|quarter|better|wins)\b/);
  if (a.isDown && b.isDown) return expect(sentence).toBe('Neither side has recovered by the end');
  if (a.isDown || b.isDown)
    return expect(sentence).toBe(`With ${NAMES[a.isDown ? 0 : 1]}, service has not recovered by the end`);
  const [, said] = /^With the new setting, (.+)/.exec(sentence) ?? [];
  if (!said) expect(sentence).toMatch(/^No clear difference in (?:failed|downtime)/);
  const claims = said ? claimsOf(said) : [];
  for (const [topic, isLess] of claims) {
    const name = topic === 'outage' ? 'unserved' : topic;
    const [less, more] = isLess ? [b.totals[name], a.totals[name]] : [a.totals[name], b.totals[name]];
    expect(more, topic).toBeGreaterThanOrEqual(Math.max(1, 2 * less));
  }
  for (const clause of said?.split(/, (?:but|and) /) ?? [])
    for (const topic of told.filter((each) => clause.startsWith('no ') && topics[each][1].test(clause)))
      expect(b.totals[topic], clause).toBe(0);
  // A large difference is never left out. Lost writes may stand for lost keys.
  const named = claims.map(([topic]) => topic);
  for (const topic of told.filter((each) => each !== 'keysLost' || !named.includes('writesLost'))) {
    const [less = 0, more = 0] = [a.totals[topic], b.totals[topic]].toSorted((x, y) => x - y);
    if (more > 2 * less + 10) expect(named).toContain(topic);
  }
}

/** Returns the spans of time (µs) over which a strip has boxes of one colour. It is drawn with a px for each ms. */
function spansOf(result: ComparisonResult, side: 0 | 1, colour: string) {
  const { span } = axisOf(result);
  const { requests } = result.sides[side];
  const box = {
    x: 1000 * (span.start / SECOND_US),
    y: 0,
    width: (1000 * (span.end - span.start)) / SECOND_US,
    height: 100,
  };
  const path = requests && drawStrip(requests, span, box).find(({ fill }) => fill === `var(--hs-${colour})`);
  const boxes = [...(path?.d ?? '').matchAll(/M([\d.]+) ([-\d.]+)H([\d.]+)V([\d.]+)/g)].map((found) =>
    found.map(Number),
  );
  return boxes.map(([, left = 0, , right = 0]) => ({ from: left * 1000, to: right * 1000 }));
}

/** Each of these orders lies below a box of its colour, and each such box lies over one of them. */
function checkStrip(boxes: ReturnType<typeof spansOf>, orders: readonly LedgerRow[]): void {
  const covers = ({ from, to }: (typeof boxes)[number], { sentAt }: LedgerRow): boolean =>
    sentAt !== null && sentAt >= from - 20 && sentAt <= to + 20;
  expect(orders.filter((order) => !boxes.some((box) => covers(box, order)))).toEqual([]);
  expect(boxes.filter((box) => !orders.some((order) => covers(box, order)))).toEqual([]);
}

function checkSide(result: ComparisonResult, side: 0 | 1, line: string, counted: Counted): void {
  const { totals, failedOrders, lostOrders } = counted;
  const said = (topic: Topic): number => Number(topics[topic][0].exec(line)?.[1]?.replaceAll(',', '') ?? 0);
  const { requests } = result.sides[side];
  for (const topic of topicsOfJob[result.job].filter((each) => requests || each !== 'failed'))
    expect(said(topic), topic).toBe(totals[topic]);
  if (!requests) return expect(line).toContain('without service');
  const [failed, lost] = [spansOf(result, side, 'request-failed'), spansOf(result, side, 'failed')];
  expect(failed.length > 0).toBe(said('failed') > 0);
  expect(lost.length > 0).toBe(said('ordersLost') + said('writesLost') > 0);
  if (failedOrders) expect(failedOrders).toHaveLength(said('failed'));
  if (failedOrders) checkStrip(failed, failedOrders);
  if (lostOrders) expect(lostOrders).toHaveLength(said('ordersLost'));
  if (lostOrders) checkStrip(lost, lostOrders);
  if (line.includes('Redis works')) expect([counted.isServed, counted.isDown]).toEqual([true, true]);
}

/** Checks the result of two runs, and returns its English texts. */
export function checkResult(runs: Both<ComparedRun>, since = 0) {
  const result = measurePair({ runs, since });
  if (!result) throw new Error('the runs have no result');
  const text = describeResult(result, runs, NAMES, { language: 'en', terms: 'master' });
  const korean = describeResult(result, runs, NAMES, { language: 'ko', terms: 'master' });
  expect(JSON.stringify([text, korean])).not.toMatch(/undefined|NaN|Infinity|[^:]null|[^:]false|\bw1\b/);
  const sides = [count(runs[0], result.until), count(runs[1], result.until)] as const;
  const lines = text.sides.map(({ counts, notes }) =>
    [...counts.map((each) => each.text), ...notes].join('; '),
  );
  try {
    const hasRequests = runs.some(({ config }) => config.rate > 0);
    checkSentence(
      text.sentence,
      sides,
      topicsOfJob[result.job].filter((each) => hasRequests || each !== 'failed'),
    );
    for (const side of [0, 1] as const) checkSide(result, side, lines[side] ?? '', sides[side]);
  } catch (cause) {
    throw new Error([text.sentence, text.detail, ...lines].join('\n'), { cause });
  }
  return { ...text, lines };
}
