// Flow draws things: large tiles, lost values with their captions, and traces that last until the next action.
import { expect, test } from 'vitest';
import { padBox } from '../../scene/diagram/geometry.ts';
import { crossesBox } from '../../scene/diagram/paths.ts';
import { pillBox } from '../../scene/diagram/textBounds.ts';
import { flow } from '../../scene/flow/index.ts';
import type { FlowScene, TileShape } from '../../scene/flow/shapes.ts';
import { pausedIn } from './testdata/paused.ts';

const desktop = { width: 1060, height: 670 };
const phone = { width: 390, height: 420 };
const letters = 'rate=1 reads=0% keys=26 distribution=alphabet';

const sceneAfter = (lines: readonly string[], size = desktop, follow: string | null = null): FlowScene =>
  pausedIn(flow, lines, null, size, {}, follow).scene;

/** Returns the ends and the top of each bracket. */
const bracketsIn = ({ strokes }: FlowScene) =>
  strokes
    .filter(({ kind }) => kind === 'bracket')
    .map(({ path }) => {
      const [left = 0, top = 0, , right = 0] = path.match(/[\d.]+/g)?.map(Number) ?? [];
      return { left, top, right };
    });

const tilesIn = ({ strips }: FlowScene): TileShape[] => strips.flatMap(({ tiles }) => tiles);

const isBracketed = ({ x, y, width, height }: TileShape, scene: FlowScene): boolean =>
  bracketsIn(scene).some(
    ({ left, top, right }) => left < x + 1 && x + width - 1 < right && Math.abs(top - y - height - 5) < 5,
  );

const bracketedIn = (scene: FlowScene): string[] =>
  tilesIn(scene).flatMap((tile) => (isBracketed(tile, scene) ? tile.text : []));

test.for([
  ['replication', 44],
  ['sentinel replicas=2', 36],
  ['standalone', 44],
] as const)('on a desktop, the few writes of %s are large squares with large names', ([world, side]) => {
  const tiles = tilesIn(sceneAfter([`${world} ${letters}`, 'run for=3500ms']));
  expect(tiles.map(({ text }) => text).slice(0, 3)).toEqual(['a', 'b', 'c']);
  for (const { width, height, fontSize } of tiles) {
    expect(width).toBeGreaterThanOrEqual(side);
    expect(height).toBeCloseTo(width);
    expect(fontSize).toBeGreaterThanOrEqual(16);
  }
});

const restart = ['node n1 SAVE', 'node n1 SET owner Grace', 'kill n1', 'restart n1', 'run for=1s'];

test.for([desktop, phone])('a lost value is struck in memory, above its caption: $width px', (size) => {
  const scene = sceneAfter(['standalone', 'node n1 SET owner Ada', ...restart], size, 'owner');
  const [kept, lost] = ['key', 'lost'].map((wanted) => scene.storage.find(({ kind }) => kind === wanted));
  const [bracket] = bracketsIn(scene);
  expect([kept?.text, lost?.text, scene.chips]).toEqual(['owner Ada', 'owner Grace', []]);
  expect(bracket?.left).toBeCloseTo(lost?.box.left ?? 0, 0);
  expect(scene.texts.find(({ pile }) => pile === 'lost')?.y).toBeGreaterThan(bracket?.top ?? Infinity);
});

test.for([desktop, phone])(
  'a struck tile has the lost value, and no chip repeats a tile: $width px',
  (size) => {
    const lines = ['replication replicas=1', 'node n1 SET owner Ada', 'run for=1s', 'cut n1 | n2'];
    const failover = ['node n1 SET owner Grace', 'kill n1', 'node n2 REPLICAOF NO ONE', 'run for=1s'];
    const scene = sceneAfter([...lines, ...failover], size, 'owner');
    expect(tilesIn(scene).find(({ state }) => state === 'lost')?.text).toBe('owner Grace');
    expect(bracketedIn(scene)).toContain('owner Grace');
    expect(scene.chips).toEqual([]);
  },
);

test.for([desktop, phone, { width: 1280, height: 330 }])(
  'the values of a lock are on its tiles: $width px',
  (size) => {
    const taken = ['cluster', 'run for=1s', 'cut n1 | n4', 'node n1 SET lock:job Ada EX 60', 'run for=1s'];
    const twice = [
      ...taken,
      'kill n1',
      'run until=promoted',
      'node n4 SET lock:job Grace EX 60',
      'run for=1s',
    ];
    const [before, after] = [taken, twice].map((lines) => sceneAfter(lines, size, 'lock:job'));
    expect([before?.chips, after?.chips]).toEqual([[], []]);
    expect(after?.strips.map(({ tiles }) => tiles[0]?.text)).toEqual([
      expect.stringContaining('Ada'),
      expect.stringContaining('Grace'),
    ]);
    expect(before?.strokes.filter(({ kind }) => kind === 'backlog')).toEqual([]);
  },
);

test('on a phone, four lost writes keep their names beside the sentinels', () => {
  const world = `sentinel replicas=1 down-after-milliseconds=2000 ${letters} seed=7`;
  const lines = [world, 'run until=3.5s', 'cut n1 w1 | *', 'run until=7.6s', 'heal', 'run until=25s'];
  const lost = tilesIn(sceneAfter(lines, { width: 390, height: 380 })).filter(
    ({ state }) => state === 'lost',
  );
  expect(lost.map(({ text }) => text)).toEqual(['e', 'f', 'g', 'h']);
});

test('only the shard of the followed key has rows', () => {
  const { strips } = sceneAfter(['cluster', 'node n1 SET owner Ada', 'run for=1s'], phone, 'owner');
  expect(strips.map(({ server }) => server)).toEqual(['n1', 'n4']);
});

test('a replica on a slow link is not said to keep up', () => {
  const { nodes } = sceneAfter(['replication replicas=1', 'link n1 n2 latency=1s', 'node n1 SET a 1']);
  expect(nodes[1]?.label?.lines.map(({ text }) => text)).toEqual(['replica']);
});

test('a tile of initial keys counts them', () => {
  const tiles = tilesIn(sceneAfter(['replication replicas=1 preload=20', 'run for=1s'], phone));
  expect(tiles.map(({ text }) => text)).toEqual(['20 keys', '20 keys']);
});

test('a narrow tile has the value under its key', () => {
  const key = 'owner:of:cart';
  const lines = ['sentinel replicas=1', `node n1 SET ${key} Ada`, 'run for=1s', 'cut n1 | n2'];
  const scene = sceneAfter([...lines, `node n1 SET ${key} Grace`, 'run for=1s'], phone, key);
  expect(scene.strips[0]?.tiles.map(({ text }) => text)).toEqual([`${key}\nAda`, `${key}\nGrace`]);
});

test.for([letters, 'rate=50 reads=0%'])(
  'with %s, a row does not scroll while it shows a loss',
  (workload) => {
    const lines = [`standalone ${workload}`, 'run for=6s', 'node n1 SAVE', 'run for=2s', 'kill n1'];
    const [dead, ...later] = [[], ['restart n1', 'run for=3s'], ['restart n1', 'run for=30s']].map((rest) => {
      const [memory = [], disk = []] = sceneAfter([...lines, 'run for=1s', ...rest]).strips.map(
        ({ tiles }) => tiles,
      );
      return [...memory.filter(({ state }) => state === 'lost'), ...disk].map(({ x, width }) => [x, width]);
    });
    expect(later).toEqual([dead, dead]);
  },
);

test('[W17] what a resync has sent stays in a bracket, and the backlog in its frame, until the next action', () => {
  const lines = [`replication replicas=1 ${letters}`, 'run until=1500ms', 'cut n1 | n2'];
  const healed = [
    ...lines,
    'node n2 CLIENT KILL TYPE master',
    'run until=4500ms',
    'heal',
    'run until=9800ms',
  ];
  const traces = [healed, [...healed, 'node n1 PING']].map((each) => {
    const scene = sceneAfter(each);
    return [bracketedIn(scene).slice(0, 2), scene.strokes.some(({ kind }) => kind === 'backlog')];
  });
  expect(traces).toEqual([
    [[expect.stringMatching(/[bc]/), expect.stringMatching(/[cd]/)], true],
    [[], false],
  ]);
});

test('[W17] the leader keeps its arrow until the next action; on a phone, the line of its group does', () => {
  const killed = ['sentinel replicas=2 down-after-milliseconds=1000', 'run for=3s', 'kill n1'];
  const lines = [...killed, 'run for=30s'];
  const leader = sceneAfter([...killed, 'run until=+elected-leader']).nodes.find(
    ({ look }) => look === 'leader',
  );
  const promotionAfter = (...more: string[]) =>
    pausedIn(flow, [...lines, ...more], null, desktop).arrows.filter(({ kind }) => kind === 'promoted');
  const { nodes, lines: watching } = sceneAfter(lines, phone);
  const master = nodes.find(({ crowned }) => crowned);
  expect(promotionAfter()).toMatchObject([
    { from: leader?.name, to: master?.name, words: { text: `promoted by ${leader?.name}` } },
  ]);
  expect(watching?.map(({ ends }) => ends.at(-1))).toEqual([master?.name]);
  expect(master?.described).toContain(`promoted by ${leader?.name}`);
  const write = ['client c1 SET x 1', 'run for=1s'];
  expect(promotionAfter(...write), 'c1 asks a sentinel').toEqual([]);
  expect(promotionAfter(...write, ...write)).toHaveLength(1);
  expect(promotionAfter('restart n1')).toEqual([]);
});

test('the label of a redirect is at its arrow', () => {
  const lines = [
    'cluster',
    'client app SET foo 1',
    'node n6 CLUSTER FAILOVER',
    'run for=2s',
    'client app GET foo',
  ];
  const { pills, rays } = sceneAfter(lines, { width: 760, height: 570 });
  expect(pills[0]?.lines.join(' ')).toBe('MOVED to n6');
  const around = padBox(pillBox(pills[0] ?? expect.unreachable()), 15);
  expect(rays.filter(({ kind, path }) => kind === 'moved' && crossesBox(path, around))).toHaveLength(1);
});

test('a server that is named after its role has the word once', () => {
  const lines = ['replication', 'server master 10.0.0.1:6379', 'server copy 10.0.0.2:6379 master=master'];
  const texts = sceneAfter([...lines, 'run for=1s']).nodes[0]?.label?.lines.map(({ text }) => text);
  expect(texts?.join(' ').match(/master/g)).toEqual(['master']);
});
