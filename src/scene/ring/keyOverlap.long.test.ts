// With a followed key, chips, piles, labels and the red button stay clear of each other: in every preset, size and language.
import { assert, expect, test } from 'vitest';
import { thinned } from '../../../scripts/seeds.ts';
import { create, seededShare } from '../../engine/index.ts';
import type { Action, Instant, Simulation } from '../../engine/index.ts';
import type { Catalogue } from '../../i18n/index.ts';
import { catalogue as en } from '../../i18n/en/index.ts';
import { catalogue as ko } from '../../i18n/ko/index.ts';
import { presets } from '../../runs/scenarios/presets.ts';
import { keyViewOf } from '../../worker/key/keyView.ts';
import { writePilesIn } from '../diagram/dataTexts.ts';
import { labelLineBoxes } from '../diagram/textBounds.ts';
import { gapToCircle, overlaps, touchesCircle } from '../diagram/geometry.ts';
import { placePrompt } from '../diagram/promptPlacement.ts';
import { boxAt, sceneObstacles, placeBesideNode } from '../diagram/boxPlacement.ts';
import { inputOf, pileAt, sceneOn } from '../testdata/afterTranscript.ts';
import { estimateTextWidth, fontSizesFor } from '../diagram/fontSizes.ts';
import { buildRingScene as sceneOf } from './scene.ts';
import type { RingScene } from './shapes.ts';
import { stageKeyOf } from '../diagram/stageKey.ts';

const sizes = [
  { width: 1060, height: 680 },
  { width: 985, height: 560 },
  { width: 700, height: 480 },
  { width: 390, height: 420 },
];
const button = { width: 84, height: 34 };

function faultsIn(scene: RingScene, master: string | null): string[] {
  const { layout, nodes, chips, data } = scene;
  const drawn = { type: fontSizesFor(layout.width, 'light'), measure: estimateTextWidth };
  const things = [
    ...chips.map(({ node, box }) => ({ what: `the chip of ${node}`, box })),
    ...(data?.stores ?? []).map(({ kind, box }) => ({ what: kind, box })),
  ];
  if (master !== null) {
    const { left, top } = placeBesideNode({ ...layout, shown: sceneObstacles(scene, drawn) }, master, button);
    things.push({
      what: 'the button',
      box: { left, top, right: left + button.width, bottom: top + button.height },
    });
  }
  const labels = nodes.flatMap(({ name, label }) =>
    label ? labelLineBoxes(label, drawn).map((box) => ({ what: `the label of ${name}`, box })) : [],
  );
  return things.flatMap(({ what, box }, at) => [
    ...[...things.slice(at + 1), ...labels].flatMap((other) =>
      overlaps(box, other.box) ? `${what} covers ${other.what}` : [],
    ),
    ...nodes.flatMap((node) => (touchesCircle(box, node) ? `${what} covers ${node.name}` : [])),
  ]);
}

function faultsAt(simulation: Simulation, words: Catalogue): string[] {
  const view = keyViewOf('Mina', simulation, simulation.survey(), new Map());
  const texts = simulation.config.deployment === 'cluster' ? words.stage : words.slotless.stage;
  const input = { ...inputOf(simulation), texts, key: stageKeyOf(view, words) };
  const master = view.copies.find(({ name, value }) => name === view.master && value)?.name ?? null;
  const piles = input.data ? writePilesIn(input.data, texts).slice(0, 6) : [];
  return sizes.flatMap((size) => {
    const scene = sceneOn(input, size);
    const missing = piles.flatMap(({ kind, name }) =>
      kind === 'unreplicated' || pileAt(scene, name) ? [] : `${name} does not say ${kind}`,
    );
    return [...missing, ...faultsIn(scene, master)].map(
      (fault) => `${simulation.now} µs, ${size.width} px: ${fault}`,
    );
  });
}

test('a long chip stays clear of the switch between ring and sequence', () => {
  const simulation = create({ rate: 0, 'cluster-node-timeout': 1000 }, 7);
  simulation.runUntil(1e6 as Instant);
  simulation.act({ type: 'command', id: 'c1', argv: ['SET', '{q}:lock', 'alice', 'EX', '30'] });
  simulation.runUntil(2e6 as Instant);
  simulation.act({ type: 'kill', id: 'n3' });
  simulation.runUntil(6e6 as Instant);
  const view = keyViewOf('{q}:lock', simulation, simulation.survey(), new Map());
  const input = { ...inputOf(simulation), key: stageKeyOf(view, en) };
  const { chips } = sceneOn(input, { width: 985, height: 540 });
  expect(chips.map(({ node }) => node)).toContain('n6');
  expect(chips.filter(({ box }) => overlaps(box, { left: 12, right: 140, top: 0, bottom: 20 }))).toEqual([]);
});

test.for(thinned(presets, 2))('nothing overlaps in $name', ({ name, config, seed, timeline }) => {
  const preset = presets.findIndex((each) => each.name === name);
  const simulation = create({ ...config, rate: 20, preload: 100, keys: 100 }, seed);
  const set = (value: string): Action => ({ type: 'command', id: 'c1', argv: ['SET', 'Mina', value] });
  const looks = [5.1, 7, 10, 14].map((from, at) => (from + seededShare(preset, at)) * 1e6);
  const steps: readonly { at: number; action?: Action }[] = [
    ...timeline,
    { at: 3e6, action: set('one') },
    { at: 5e6, action: set('two') },
    ...(timeline.some(({ action }) => action.type === 'cut')
      ? []
      : [{ at: 8.5e6, action: { type: 'kill', id: 'n1' } as const }]),
    ...looks.map((at) => ({ at: Math.round(at) })),
  ];
  const faults = steps
    .toSorted((a, b) => a.at - b.at)
    .flatMap(({ at, action }, step) => {
      simulation.runUntil(at as Instant);
      if (action) simulation.act(action);
      return action ? [] : faultsAt(simulation, (step + preset) % 2 ? en : ko);
    });
  expect(faults).toEqual([]);
});

const onPhone = ['three-masters', 'sentinel'].flatMap((name) =>
  [en, ko].flatMap((words) =>
    [
      ['XADD', 'orders', '*', 'item', 'book'],
      ['SET', 'orders', 'a value that is long'],
    ].map((argv) => ({ name, words, argv, what: `${argv[0]} in ${name}, ${words === en ? 'en' : 'ko'}` })),
  ),
);

test.for(onPhone)(
  'a phone shows the chips, the reply and the button after $what',
  ({ name, words, argv }) => {
    const { config, seed } = presets.find((each) => each.name === name) as (typeof presets)[number];
    const simulation = create({ ...config, rate: 0 }, seed);
    simulation.runUntil(1e6 as Instant);
    simulation.act({ type: 'command', id: 'c1', argv });
    simulation.runUntil(1.2e6 as Instant);
    const view = keyViewOf('orders', simulation, simulation.survey(), new Map());
    const texts = name === 'sentinel' ? words.slotless.stage : words.stage;
    const input = { ...inputOf(simulation), texts, key: stageKeyOf(view, words) };
    const { layout } = sceneOn(input, { width: 390, height: 330 });
    const type = fontSizesFor(layout.width, 'light');
    const hop = { to: 'n1', askedAt: 0, answeredAt: 1, how: 'ok', answer: '"1767225600005-0"' } as const;
    const exchange = {
      client: 'c1',
      number: 1,
      key: null,
      slot: null,
      done: true,
      text: 'XADD',
      hops: [hop],
    };
    const scene = sceneOf({ input, layout, type, exchange });
    const [pill] = scene.pills.map(({ x, y, ...size }) =>
      boxAt({ left: x - size.width / 2, top: y - size.height / 2 }, size),
    );
    expect(scene.chips.filter(({ box }) => !pill || overlaps(box, pill))).toEqual([]);
    const size = { width: words === en ? 76 : 110, height: 32 };
    const shown = sceneObstacles(scene, { type, measure: estimateTextWidth });
    const at = placePrompt({ ...layout, shown }, 'n1', size);
    assert(at);
    const box = boxAt(at, size);
    expect(scene.nodes.toSorted((a, b) => gapToCircle(box, a) - gapToCircle(box, b))[0]?.name).toBe('n1');
    expect(scene.chips.filter((chip) => overlaps(box, chip.box))).toEqual([]);
  },
);

const cutReplicas = [1, 2, 3].flatMap((i) =>
  [en, ko].map((words) => ({ i, words, what: `n${i + 3}, ${words === en ? 'en' : 'ko'}` })),
);

test.for(cutReplicas)(
  'on a phone, chips and piles keep off the ring and the cut of $what',
  ({ i, words }) => {
    const master = `n${i}`;
    const key = ['lock:job', 'c', 'a'][i - 1] ?? '';
    const simulation = create({ rate: 100, reads: 0, parameters: { 'cluster-node-timeout': '2000' } }, 7);
    const set = (value: string): Action => ({
      type: 'command',
      id: 'c1',
      argv: ['SET', key, value, 'EX', '30'],
    });
    const steps: readonly Action[] = [
      set('ada'),
      { type: 'cut', from: [`n${i + 3}`], to: ['*'], oneWay: false },
      set('grace'),
      { type: 'kill', id: master },
    ];
    const faults = steps.flatMap((action) => {
      simulation.act(action);
      simulation.runUntil((simulation.now + 3e6) as Instant);
      const view = keyViewOf(key, simulation, simulation.survey(), new Map());
      const input = { ...inputOf(simulation), texts: words.stage, key: stageKeyOf(view, words) };
      const { chips, walls, nodes, layout } = sceneOn(input, { width: 390, height: 310 });
      expect(chips).toHaveLength(view.copies.length);
      const border = walls
        .flatMap(({ area = '' }) => [...area.matchAll(/([\d.]+),([\d.]+)/g)])
        .map(([, x, y]) => ({ x: Number(x), y: Number(y), r: 1 }));
      const { ring, ...middle } = layout.geometry;
      return chips.flatMap(({ node: name, box, text }) => {
        const isMasterChip = name === master && text.startsWith('"'); // it stays near and keeps its TTL
        const [nearest] = nodes.toSorted((a, b) => gapToCircle(box, a) - gapToCircle(box, b));
        return [
          border.some((point) => touchesCircle(box, point)) && 'on the border',
          touchesCircle(box, { ...middle, r: ring }) && !isMasterChip && 'on the ring',
          nearest?.name !== name && !text.includes(name) && `beside ${nearest?.name}`,
        ].flatMap((fault) => (fault ? `after ${action.type}, ${text} of ${name} is ${fault}` : []));
      });
    });
    expect(faults).toEqual([]);
  },
);
