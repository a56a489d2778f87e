// Shards at the end of a transcript, with the frame that a paused page gets. The judge `shards` checks its facts in random runs.
import { describe, expect, test } from 'vitest';
import { catalogue as en } from '../../i18n/en/index.ts';
import { catalogue as ko } from '../../i18n/ko/index.ts';
import { labelLineBoxes, pillBox, textBox } from '../../scene/diagram/textBounds.ts';
import { pointAt } from '../../scene/diagram/paths.ts';
import { boxAround, centreOf, padBox, overlaps } from '../../scene/diagram/geometry.ts';
import { boxAt, sceneObstacles } from '../../scene/diagram/boxPlacement.ts';
import { placePrompt } from '../../scene/diagram/promptPlacement.ts';
import type { StageInput } from '../../scene/diagram/input.ts';
import { createStageState } from '../../scene/stage/stageState.ts';
import { estimateTextWidth, fontSizesFor } from '../../scene/diagram/fontSizes.ts';
import type { VirtualSvgElement } from '../../scene/draw/virtualSvg.ts';
import { drawVirtualSvg } from '../../scene/stage/still.ts';
import { shards } from '../../scene/shards/index.ts';
import type { ShardsScene } from '../../scene/shards/shapes.ts';
import { after, afterFollowing, drawn, lettersOf, stages, textsOf } from './testdata/shards.ts';

const keysIn = (element: VirtualSvgElement): string[] => [
  ...(element.getAttribute('data-key') === null
    ? []
    : [`${element.getAttribute('data-key')} on ${element.getAttribute('data-on')}`]),
  ...element.children.flatMap(keysIn),
];
/** The heights of the points of each piece of all rays. */
const shaftsIn = (element: VirtualSvgElement): number[][] =>
  element.getAttribute('class')?.startsWith('hs-ray ')
    ? element.children
        .flatMap((part) =>
          part.getAttribute('class') === 'hs-shaft'
            ? (part.getAttribute('d')?.split('M').slice(1) ?? [])
            : [],
        )
        .map((piece) => piece.split('L').map((point) => Number(point.split(/[, ]/)[1])))
    : element.children.flatMap(shaftsIn);
const namesOf = ({ nodes }: ShardsScene): string => nodes.map(({ name }) => name).join(' ');

const THREE = ['cluster masters=3 replicas=0', 'run until=1s'];
const halfMoved = after(
  ...THREE,
  'client c1 MSET {cart}:1 a {cart}:2 b',
  'node n2 CLUSTER SETSLOT 15997 IMPORTING <n3>',
  'node n3 CLUSTER SETSLOT 15997 MIGRATING <n2>',
  'node n3 MIGRATE 127.0.0.1 7001 {cart}:1 0 1000',
  'client c1 GET {cart}:1',
);
const crossSlot = after(...THREE, 'client c1 MGET user:81 user:82');
const lostZone = after('cluster masters=3 replicas=1 zones=3 preload=300', 'kill z1', 'run for=1s');
const large = after('cluster masters=9 replicas=0', 'kill n9', 'run for=1s');
const SLOWED = 'version=redis-8.8 command-time=10ms connections=4 preload=300';
const hotKey = after(`cluster ${SLOWED} rate=200 distribution=hot`, 'run until=5s');
const askedUnderLoad = after(`cluster replicas=0 ${SLOWED} rate=100`, 'run until=2s', 'node n3 GET name');
const typed = after('cluster replicas=0', 'run until=1s', 'node n3 SET greeting hello');
const sharedReads = after(
  `replication replicas=1 ${SLOWED} rate=130 reads=100% read-from=any`,
  'run until=9s',
);
const full = after(
  `standalone ${SLOWED} rate=60 reads=0% value-size=20000 maxmemory=7mb maxmemory-policy=allkeys-lru`,
  'run until=5s',
);

test('a card shows as much of a long key as it has room for', () => {
  const long = after(
    ...THREE,
    `client c1 MSET {order:20240117}:payment a {order:20240117}:${'x'.repeat(99)} b`,
  );
  expect(
    drawn(long)
      .scene.cards[1]?.keys.map(({ text }) => text)
      .toSorted(),
  ).toEqual(['{order:20240117}:payment', expect.stringMatching(/^\{order:20240117\}:x{5,}…$/)]);
});

describe.each(['laptop', 'phone', 'projector'] as const)('on a %s', (stage) => {
  test('an open slot shows both halves, an outline, and where ASK leads', () => {
    const { root, scene } = drawn(halfMoved, stage);
    expect(keysIn(root)).toEqual(['{cart}:1 on n2', '{cart}:2 on n3']);
    expect(scene.cards[2]?.keys[0]).toMatchObject({ text: '{cart}:1', state: 'gone' });
    expect(scene.rays.map(({ kind, server }) => `${kind} ${server}`)).toEqual(['ask n3', 'again n2']);
    expect(scene.pills[0]?.lines).toEqual(['ASK n2']);
  });

  test('the pill of a redirect or an error is right above the server that sent it', () => {
    for (const input of [halfMoved, crossSlot]) {
      const { pills, rays, cards, layout } = drawn(input, stage).scene;
      const card = cards.find(({ name }) => name === rays[0]?.server)?.box;
      const [pill] = pills;
      if (!pill || !card || !layout.bar) throw new Error('the pill, the card or the bar is missing');
      expect(overlaps(boxAround({ ...pill, r: 1 }), { ...card, top: layout.bar.bottom })).toBe(true);
    }
  });

  test('among many keys, a replica names the same keys as its master, and both count the others if one has no room', () => {
    const pairs = Array.from({ length: 8 }, (_, at) => `{cart}:${at} 1`).join(' ');
    const input = after(
      'cluster preload=300',
      'run until=1s',
      `client c1 MSET ${pairs}`,
      'node n2 CLUSTER SETSLOT 15997 IMPORTING <n3>',
      'node n3 CLUSTER SETSLOT 15997 MIGRATING <n2>',
      'node n3 MIGRATE 127.0.0.1 7001 {cart}:7 0 1000',
      'run for=1s',
      'client c1 GET {cart}:7',
    );
    const { root, scene } = drawn(input, stage);
    const keysOn = (server: string) =>
      keysIn(root).flatMap((each) => (each.endsWith(server) ? each.split(' ').slice(0, 1) : []));
    expect(keysOn('n2')).toEqual(['{cart}:7']);
    expect(keysOn('n3')).toEqual(expect.arrayContaining(keysOn('n6')));
    const counted = scene.texts.flatMap(({ key, text }) => (text.startsWith('+') ? key : []));
    expect(counted).not.toContain('more n2');
    // A last key may take the room of the count.
    expect(counted.includes('more n3') || keysOn('n3').length <= 1).toBe(keysOn('n3').length < 7);
  });

  test('the arrows of a redirect leave the slot numbers readable', () => {
    const { root, scene } = drawn(askedUnderLoad, stage);
    const { top = 0, bottom = Infinity } = scene.layout.bar ?? {};
    expect(scene.rays.map(({ kind }) => kind)).toEqual(['request', 'moved']);
    expect(shaftsIn(root)).not.toEqual([]);
    expect(
      shaftsIn(root).filter((ys) => !(Math.min(...ys) > bottom - 1 || Math.max(...ys) < top + 1)),
    ).toEqual([]);
  });

  test('a request through the pin of its key goes on below the bar, and the pin keeps clear of the client', () => {
    const { rays, pins, clients, layout } = drawn(typed, stage).scene;
    const [pin] = pins;
    if (!pin?.box || !layout.bar) throw new Error('the pin or the bar is missing');
    const near = (x: number, y: number): unknown => ({ x: expect.closeTo(x, 0), y: expect.closeTo(y, 0) });
    expect(rays.map(({ path, gap }) => gap?.map((share) => pointAt(path, share)))).toEqual([
      [near(centreOf(pin.box).x, pin.box.top), near(pin.x, layout.bar.bottom)],
    ]);
    expect(rays[0]?.path.points[0]?.y).toBeCloseTo(clients[0]?.box.bottom ?? NaN);
    expect(pin.box.top - (clients[0]?.box.bottom ?? Infinity)).toBeGreaterThan(3);
  });

  test('a command has a pin for each key', () => {
    const { scene } = drawn(crossSlot, stage);
    expect(scene.pins.map(({ parts, slot }) => `${parts.join('')} ${slot}`)).toEqual([
      'user:81 2822',
      'user:82 15205',
    ]);
    expect(scene.pills[0]?.lines).toEqual(['CROSSSLOT']);
  });

  test('a name stands above its slot, wherever that is', () => {
    for (const key of ['order:313', 'user:81', 'name', 'foo', 'cart']) {
      const { pins, texts } = drawn({ ...crossSlot, draftKeys: [key] }, stage).scene;
      expect(
        pins.map(({ box, x }) => box && box.left <= x && x <= box.right),
        key,
      ).toEqual([true]);
      expect(texts[0]?.text).toMatch(/^CRC16.* slot \d+ → n\d$/);
    }
  });

  test('only the master of a hot key is at its limit, and has a queue and failures', () => {
    const { scene } = drawn(hotKey, stage);
    expect(
      scene.gauges.flatMap(({ server, share, isAtLimit }) => (isAtLimit ? [server, share] : [])),
    ).toEqual(['n2', 1]);
    expect(scene.queues.flatMap(({ server, dots }) => (dots.length > 20 ? server : []))).toEqual(['n2']);
    expect(scene.nodes.flatMap(({ name, failing }) => (failing > 0 ? name : []))).toEqual(['n2']);
    expect(scene.pins.map(({ parts }) => parts.join(''))).toEqual(['user:1']);
  });

  test('no cross lies on a queue, a text or the bar, and a server that keeps up has none', () => {
    const { scene, streams } = drawn(hotKey, stage);
    const piles = scene.queues.filter(({ dots }) => dots.length > 0);
    expect(piles.map(({ server }) => server)).toEqual(['n2']);
    const crosses = streams.flatMap((stream) => stream.crosses).map((at) => boxAround({ ...at, r: 3 }));
    const taken = [
      ...[...piles, ...scene.bar].map(({ box }) => box),
      ...scene.texts.map((text) => textBox(text, lettersOf(scene))),
    ];
    expect(crosses).not.toEqual([]);
    expect(crosses.filter((cross) => taken.some((box) => overlaps(box, cross)))).toEqual([]);
  });

  test('requests stay in the picture on their way to a replica', () => {
    const { streams, scene } = drawn(sharedReads, stage);
    const dots = streams.find(({ server }) => server === 'n2')?.dots ?? [];
    expect(dots).not.toEqual([]);
    expect(dots.filter(({ x }) => x > scene.layout.width - 3)).toEqual([]);
  });

  test('a full server has a full vessel, and evicted keys fall out without their names', () => {
    const { root, scene } = drawn(full, stage);
    expect(scene.vessels.map(({ isFull }) => isFull)).toEqual([true]);
    expect(scene.evicted).not.toEqual([]);
    expect(scene.evicted.filter(({ box }) => overlaps(box, scene.vessels[0]?.box ?? box))).toEqual([]);
    expect(keysIn(root)).toEqual([]);
  });

  test('zones are named rows, and a lost one is dark and comes last', () => {
    const { scene } = drawn(lostZone, stage);
    expect(textsOf(scene).join(' ')).toMatch(/zone 2 zone 3 zone 1 (is )?down/);
    expect(scene.areas.slice(0, 3).map(({ kind }) => kind)).toEqual(['zone', 'zone', 'lost-zone']);
  });

  test('a large cluster has the whole bar and the shard of the subject', () => {
    const { scene } = drawn(large, stage);
    expect(scene.bar).toHaveLength(9);
    expect(namesOf(scene)).toBe(stage === 'phone' ? 'n1 n2 n3 n4 n5 n9' : 'n1 n2 n3 n4 n5 n6 n7 n8 n9');
    expect(scene.cards.flatMap(({ name, look }) => (look === 'group' ? [] : name))).toEqual(['n9']);
    expect(textsOf(scene).filter((text) => text.endsWith('nodes'))).toEqual(
      stage === 'phone' ? ['+3 nodes'] : [],
    );
  });

  test.each([en, ko])('no words overlap or leave the stage: $language', ({ stage: texts }) => {
    const { width, height } = stages[stage];
    const typing = { ...crossSlot, draftKeys: ['a', 'a-rather-long-key', '{b}c', 'b', 'session:1234', 'z'] };
    for (const input of [halfMoved, crossSlot, lostZone, large, typing, hotKey, full]) {
      const { scene } = drawn({ ...input, texts }, stage);
      const letters = lettersOf(scene);
      const boxes = [
        ...scene.nodes.flatMap(({ label }) => (label ? labelLineBoxes(label, letters) : [])),
        ...[...scene.pins, ...scene.clients, ...scene.cards.flatMap(({ keys }) => keys)].flatMap(
          ({ box }) => box ?? [],
        ),
        ...scene.texts.map((text) => textBox(text, letters)),
        ...scene.pills.map(pillBox),
      ].map((box) => padBox(box, -1));
      expect(boxes.filter((box, at) => boxes.slice(0, at).some((other) => overlaps(box, other)))).toEqual([]);
      expect(
        boxes.filter(
          ({ left, top, right, bottom }) => left < 0 || top < 0 || right > width || bottom > height,
        ),
      ).toEqual([]);
    }
  });
});

test('keys with one hash tag share a slot while they are typed', () => {
  const { scene } = drawn({ ...crossSlot, draftKeys: ['user:7', '{user:7}:cart'] });
  expect(scene.pins.map(({ parts }) => parts)).toEqual([
    ['', 'user:7', ''],
    ['{', 'user:7', '}:cart'],
  ]);
  expect(textsOf(scene)).toEqual(['CRC16(user:7) mod 16384 = slot 2780 → n1']);
});

test('without slots the servers stand side by side, and there is no bar', () => {
  const { root, scene } = drawn(
    after('replication replicas=1', 'run until=8s', 'client c1 SET 이름 Ada', 'run for=1s'),
  );
  expect(scene.bar).toEqual([]);
  expect(scene.layout.cards.map(({ column }) => column)).toEqual([0, 1]);
  expect(keysIn(root)).toEqual(['이름 on n1', '이름 on n2']);
});

test('a server that has not joined stands apart, and `only` leaves servers out', () => {
  const input = after(...THREE, 'add', 'run for=1s');
  expect(drawn(input).scene.cards.at(-1)).toMatchObject({ name: 'n4', look: 'apart' });
  expect(namesOf(drawn({ ...input, only: ['n2', 'n3'] }).scene)).toBe('n2 n3');
});

test('twice the traffic is twice as many dots, and a fast server has dots but no gauges', () => {
  const dotsAt = (settings: string): number =>
    drawn(after(`standalone ${settings}`, 'run until=3s')).streams.flatMap(({ dots }) => dots).length;
  expect(dotsAt(`${SLOWED} rate=80`) / dotsAt(`${SLOWED} rate=40`)).toBeCloseTo(2, 0);
  expect(dotsAt('rate=80')).toBeGreaterThan(dotsAt('rate=40'));
  expect(drawn(lostZone).scene.gauges).toEqual([]);
});

test('lost writes are struck tiles in the card of the master that acknowledged them', () => {
  const lossy = ['cluster rate=20 reads=50% cluster-node-timeout=2000', 'run until=2s', 'cut n1 -> n4'];
  const input = after(...lossy, 'run until=3s', 'kill n1', 'run until=10s');
  for (const stage of ['laptop', 'phone', 'projector'] as const) {
    const { losses = [], cards } = drawn(input, stage).scene;
    const holders = losses.flatMap((loss) => cards.filter(({ box }) => overlaps(box, loss.box)));
    expect(holders.map(({ name }) => name)).toEqual(['n1']);
    expect(losses[0]?.caption.text).toMatch(/^\d+ (writes )?lost$/);
  }
});

test.each(['n1', '*'])(
  'twice the speed of %s doubles the gauge, with an arrow from the old limit',
  (name) => {
    const start = [`standalone ${SLOWED} rate=60`, 'run until=2s'];
    const scenes = [after(...start), after(...start, `cpu ${name} command-time=5ms`, 'run for=1s')].map(
      (input) => drawn(input).scene,
    );
    const [before, now] = scenes.map(({ gauges }) => gauges[0]);
    if (!before || !now) throw new Error('a gauge is missing');
    expect(now.box.right - now.box.left).toBeCloseTo(2 * (before.box.right - before.box.left));
    expect([before.oldLimitX, now.oldLimitX]).toEqual([null, expect.closeTo(before.box.right)]);
    expect([before, now].map(({ growthArrow }) => growthArrow !== null)).toEqual([false, true]);
    expect(scenes.map((scene) => textsOf(scene).includes('old limit'))).toEqual([false, true]);
  },
);

test('a picture is enlarged with its text, and a small one most', () => {
  const emOf = (input: StageInput): number => drawn(input).scene.layout.em;
  expect(emOf(after('standalone', 'client c1 SET pet cat'))).toBeGreaterThan(1.2 * emOf(lostZone));
  expect(drawn(crossSlot).scene.layout.type?.facts).toBe(emOf(crossSlot));
  expect(emOf(crossSlot)).toBeGreaterThan(fontSizesFor(stages.laptop.width, 'auto').facts);
});

test.each([560, 670])('under heavy traffic, a stage %i px high names a key on the replica too', (height) => {
  const world = 'replication replicas=1 rate=30 connections=50 preload=1000';
  const input = {
    ...afterFollowing('city', world, 'client c1 SET city Seoul', 'run for=1s'),
    hasField: true,
    isPlayground: true,
  };
  const { root } = drawVirtualSvg(
    createStageState({ width: 1060, height }, estimateTextWidth, shards),
    input,
  );
  expect(keysIn(root)).toEqual(['city on n1', 'city on n2']);
});

test('on a phone, a suggested button touches the card of its node, and no label', () => {
  const { scene } = drawn(after('cluster rate=100 preload=1000', 'run until=1s'), 'phone');
  const shown = sceneObstacles(scene, lettersOf(scene));
  const size = { width: 72, height: 32 };
  const button = boxAt(placePrompt({ ...scene.layout, shown }, 'n1', size) ?? expect.unreachable(), size);
  expect(scene.cards.find(({ box }) => overlaps(padBox(box, 3), button))?.name).toBe('n1');
  expect([...scene.layout.labels.values()].filter(({ box }) => overlaps(box, button))).toEqual([]);
});

test.each([
  [768, 420],
  [768, 360],
  [900, 400],
  [1060, 340],
])('on a stage of %i × %i px, a suggested button covers no squares', (width, height) => {
  const input = {
    ...after('cluster app=cache rate=200', 'run until=1s'),
    hasField: true,
    isPlayground: true,
  };
  const { scene } = drawVirtualSvg(createStageState({ width, height }, estimateTextWidth, shards), input);
  const shown = sceneObstacles(scene, lettersOf(scene));
  const size = { width: 84, height: 36 };
  const button = boxAt(placePrompt({ ...scene.layout, shown }, 'n1', size) ?? expect.unreachable(), size);
  const areas = scene.layout.cards.flatMap(({ squares }) => squares ?? []);
  expect(areas.filter((area) => overlaps(area, button))).toEqual([]);
});

test('the caption tells when the data has outgrown the scale of the squares', () => {
  const pairs = Array.from({ length: 1500 }, (_, at) => `{b}${at} 1`).join(' ');
  const start = ['cluster preload=300', 'run until=1s'];
  expect(textsOf(drawn(after(...start)).scene)).toContain('1 square = 2 keys');
  expect(textsOf(drawn(after(...start, `node n1 MSET ${pairs}`)).scene)).toContain(
    '1 square = 10 keys (at first 2)',
  );
});

test('a typed key that is not followed leaves the cards as they are', () => {
  const start = ['cluster preload=300', 'run until=1s'];
  const boxesAfter = (...lines: string[]) =>
    drawn(after(...start, ...lines)).scene.cards.map(({ box }) => box);
  expect(boxesAfter('client c1 SET pet cat', 'run for=1s')).toEqual(boxesAfter());
});

test('the cards of a still end with their contents', () => {
  const few = drawn({ ...after(...THREE, 'client c1 SET pet cat'), isStill: true }).scene;
  expect(few.layout.cards.map(({ lines }) => lines)).toEqual([1, 1, 1]);
  const { squares, layout } = drawn({ ...after('cluster replicas=0 preload=100'), isStill: true }).scene;
  const level = Math.min(
    ...squares.map(({ y, count, columns, pitch }) => y - Math.ceil(count / columns) * pitch),
  );
  expect(level - (layout.cards[0]?.keys.top ?? 0)).toBeLessThan(layout.em);
});
