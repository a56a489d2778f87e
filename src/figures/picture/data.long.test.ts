// What a paused page says and draws about amounts of data: squares, memory, evictions, and a person's own keys.
import { describe, expect, test } from 'vitest';
import { sweep } from '../../../scripts/seeds.ts';
import { catalogue as en } from '../../i18n/en/index.ts';
import { describeMistake, isMistake, parseTranscript, runTranscript } from '../../runs/transcript/index.ts';
import { createStageState, updateStageState } from '../../scene/stage/stageState.ts';
import { estimateTextWidth } from '../../scene/diagram/fontSizes.ts';
import { ring } from '../../scene/ring/index.ts';
import { shards } from '../../scene/shards/index.ts';
import { inputFrom, saidAt } from './moment.ts';
import { watch } from './watch.ts';
import { carryOut } from './work.ts';

const size = { width: 1060, height: 670 };

function after(lines: readonly string[], { follow, modulo }: { follow?: string; modulo?: number } = {}) {
  const script = parseTranscript(lines.join('\n'));
  const done = isMistake(script) ? script : runTranscript(script, {});
  if (isMistake(done)) throw new Error(describeMistake(done));
  const watcher = watch(done.triple, follow ?? null);
  const end = done.instants.at(-1) ?? 0;
  function* look() {
    const moment = yield* watcher.momentAt(end);
    const servers = moment.facts.nodes.map(({ name }) => name);
    const data = yield* watcher.dataWith({ placement: { servers, modulo } });
    const input = { ...inputFrom(moment, en), data, showsModulo: modulo !== undefined };
    const { scene } = updateStageState(createStageState(size, estimateTextWidth, shards), input, 0);
    const caption = scene.texts.find(({ key }) => key === 'caption')?.text;
    return { ...saidAt(moment, en, false), moment, input, scene, caption };
  }
  return carryOut(look());
}

const SLOWED = 'version=redis-8.8 command-time=10ms connections=4 value-size=32000 seed=7';
const cache = (policy: string): string[] => [
  `standalone ${SLOWED} rate=60 keys=360 preload=90 reads=20% maxmemory=7mb maxmemory-policy=${policy}`,
  'run until=12s',
];

describe('squares', () => {
  test('are the same on a replica, and gone with a dead server', () => {
    const { squares } = after(['replication replicas=2 preload=500', 'kill n3', 'run for=1s']).scene;
    expect(squares.map(({ server, count, unit }) => `${server} ${count * unit}`)).toEqual([
      'n1 500',
      'n2 500',
    ]);
  });

  test('make a new master look like the others', () => {
    const world = 'cluster replicas=0 preload=600 version=redis-8.8';
    const { squares, cards } = after([world, 'add', 'operator scale-out', 'run for=500ms']).scene;
    expect(squares.map(({ count, unit }) => Math.round((count * unit) / 50))).toEqual([3, 3, 3, 3]);
    expect(cards.flatMap(({ keys }) => keys)).toEqual([]);
    const { unit, pitch } = after([world, 'add', 'run for=1s']).scene.squares[0] ?? {};
    expect(squares[0]).toMatchObject({ unit, pitch });
  });

  test('leave outlines and one arrow where keys have left, until the next action', () => {
    for (const version of ['redis-7.0', 'redis-8.8']) {
      const lines = [
        `cluster replicas=0 preload=600 version=${version}`,
        'add',
        'operator scale-out',
        'run for=6s',
      ];
      const { scene, caption } = after(lines);
      expect(caption).toContain(`${scene.cards[3]?.count} keys moved`);
      expect(scene.squares.map(({ outlines, unit }) => Math.round((outlines * unit) / 50))).toEqual([
        1, 1, 1, 0,
      ]);
      const heads = new Set(scene.lines.map(({ path }) => JSON.stringify(path.points.at(-1))));
      expect([scene.lines.length, heads.size]).toEqual([3, 1]);
      expect(scene.nodes[3]?.label?.lines[0]?.text).toBe('new master');
      const later = after([...lines, 'node n1 PING']).scene;
      expect([later.lines, later.squares.filter(({ outlines }) => outlines > 0)]).toEqual([[], []]);
      expect(later.nodes[3]?.label?.lines[0]?.text).toBe('master');
    }
  });

  test('show that a modulo would move three quarters', () => {
    const { scene, caption } = after(['cluster replicas=0 spares=1 preload=1000', 'run for=1s'], {
      modulo: 4,
    });
    expect(caption).toContain('For comparison: mod 4 would move the 764');
    for (const { hollow, count } of scene.squares.slice(0, 3)) expect(hollow / count).toBeCloseTo(0.76, 1);
  });
});

describe('a full server', () => {
  test('is filled to its rim, which twice the memory raises above a mark at the old limit', () => {
    const [full, larger] = [[], ['node n1 CONFIG SET maxmemory 14mb', 'run for=3s']].map((lines) => {
      const { vessels, squares } = after([...cache('allkeys-lru'), ...lines]).scene;
      return { ...(vessels[0] ?? expect.unreachable()), ...(squares[0] ?? expect.unreachable()) };
    });
    if (!full || !larger) throw new Error('a vessel is missing');
    expect(full.y - ((full.base + full.count) / full.columns) * full.pitch).toBeCloseTo(full.box.top);
    expect([full.isFull, larger.isFull, full.oldLimitY]).toEqual([true, false, null]);
    expect(larger).toMatchObject({ unit: full.unit, pitch: full.pitch, y: expect.closeTo(full.y) });
    expect(larger.y - larger.box.top).toBeCloseTo(2 * (full.y - full.box.top));
    expect(larger.oldLimitY).toBeCloseTo(full.box.top);
  });

  test('has a rim above its floor, also with a limit of one byte', () => {
    const { vessels, squares } = after([
      ...cache('noeviction'),
      'node n1 CONFIG SET maxmemory 1',
      'run for=1s',
    ]).scene;
    const { y, pitch } = squares[0] ?? expect.unreachable();
    expect(vessels[0]?.box.top).toBeCloseTo(y - pitch);
  });

  test('shows the evictions of its INFO, and that reads miss the keys that it lacks', () => {
    const { caption, moment, scene } = after([
      ...cache('allkeys-lru'),
      'workload rate=0',
      'run for=1s',
      'node n1 INFO stats',
    ]);
    const info = JSON.stringify(moment.facts.notes.findLast(({ type }) => type === 'reply'));
    const [, evicted, percent] = /^(\d+) keys evicted · (\d+) % of reads/.exec(caption ?? '') ?? [];
    expect(evicted).toBe(/evicted_keys:(\d+)/.exec(info)?.[1] ?? expect.unreachable());
    const lacking = 1 - (scene.cards[0]?.count ?? NaN) / 360;
    expect(Math.abs(Number(percent) / 100 - lacking)).toBeLessThan(0.15);
  });

  test('misses fewer reads once it has more memory', () => {
    const missesAfter = (...lines: string[]) =>
      after([...cache('allkeys-lru'), 'run for=30s', ...lines]).input.data?.placement?.missRatio ?? NaN;
    expect(missesAfter('node n1 CONFIG SET maxmemory 14mb', 'run for=30s')).toBeLessThan(missesAfter() / 2);
  });

  test.each(['noeviction', 'volatile-lru'])('names %s if it cannot evict', (policy) => {
    expect(after(cache(policy)).line).toContain(policy);
  });

  test('is the headline if it drops most of its keys after its promotion', () => {
    const { headline, line, scene } = after([
      `sentinel replicas=1 down-after-milliseconds=2000 ${SLOWED} rate=20 reads=100% preload=300 keys=300 maxmemory=20mb maxmemory-policy=allkeys-lru`,
      'node n2 CONFIG SET maxmemory 5mb',
      'run for=4s',
      'kill n1',
      'run for=8s',
    ]);
    const kept = scene.cards.find(({ name }) => name === 'n2')?.count ?? NaN;
    expect(headline).toBe('n2 has evicted most of its keys');
    expect(line).toContain(`dropped ${300 - kept} keys and kept ${kept}`);
  });
});

describe("a person's keys", () => {
  const keys = ['pet', 'lang', 'score', 'city', 'name'];
  const written = keys.map((key) => `client c1 SET ${key} new`);
  const restarted = ['kill n1', 'restart n1', 'run for=4s'];

  test('are named when they are lost, and struck out at their master', () => {
    const { headline, line, scene, input } = after(['cluster replicas=0', ...written, ...restarted], {
      follow: 'name',
    });
    expect(`${headline}. ${line}`).toBe('3 of your keys lost a write. Gone: pet, lang, score.');
    expect(scene.cards.map((card) => card.keys.filter(({ isLost }) => isLost).length)).toEqual([3, 0, 0]);
    const { nodes } = updateStageState(createStageState(size, estimateTextWidth, ring), input, 0).scene;
    const lines = nodes.map(({ label }) => label?.lines.find((each) => each.keys)?.text);
    expect(lines).toEqual(['×pet, ×lang, ×score', undefined, 'city']);
  });

  test('do not look lost if they have an older value', () => {
    const saved = ['standalone', 'client c1 SET pet old', 'node n1 SAVE'];
    const { line, scene } = after([...saved, ...written, ...restarted], { follow: 'name' });
    expect(line).toContain('As before your write: pet.');
    expect(scene.cards[0]?.keys.flatMap(({ isLost, text }) => (isLost ? [] : text))).toEqual(['pet (older)']);
  });

  test.each(sweep(60, 12))('are lost or older exactly if GET says so, seed %i', (seed) => {
    const chosen = (step: number): string[] => keys.filter((_, at) => ((seed * step) >> at) & 1);
    const { moment } = after(
      [
        `${seed % 2 === 0 ? 'cluster replicas=0' : 'standalone'} seed=${seed}`,
        ...chosen(7).map((key) => `client c1 SET ${key} old`),
        ...chosen(3).map((key) => `client c1 SET ${key} new`),
        'node n1 SAVE',
        ...written,
        ...restarted,
        ...keys.map((key) => `client c2 GET ${key}`),
      ],
      { follow: 'name' },
    );
    const read = moment.facts.notes.flatMap((note) =>
      note.type === 'reply' && note.process === 'c2'
        ? [note.reply.type === 'bulk' ? note.reply.value : null]
        : [],
    );
    const told = keys.map((key) => moment.keyView?.own?.lost.find((lost) => lost.key === key));
    expect(told.map((lost) => (lost ? (lost.isOlder ? 'old' : null) : 'new'))).toEqual(read);
  });
});
