// Each rule on a small screen that breaks it, and on one that nearly does.
import { expect, test } from 'vitest';
import { devices } from './devices.ts';
import type { Device } from './devices.ts';
import type { Box, Clip, Contents, Cover, Geometry, TextItem } from './geometry.ts';
import { judge } from './rules.ts';
import type { Circumstances } from './rules.ts';

const [phone, , present] = devices;
const box = (left: number, top: number, width = 100, height = 12): Box => ({
  left,
  top,
  right: left + width,
  bottom: top + height,
});
const text = (more?: Partial<TextItem>): TextItem => ({
  name: 'n1',
  block: 0,
  boxes: [box(0, 100)],
  clips: [],
  covers: [],
  fontPx: 12,
  isInPicture: false,
  ...more,
});
const edge = (to: number, more?: Partial<Clip>): Clip => ({
  axis: 'y',
  from: 0,
  to,
  mayScroll: false,
  isScreen: false,
  isInPicture: false,
  ...more,
});
const cover = (more?: Partial<Cover>): Cover => ({
  name: 'Heal',
  box: box(50, 100),
  isInPicture: false,
  isIntended: false,
  isSticky: false,
  ...more,
});

const found = (screen: Partial<Geometry>, circumstances?: Circumstances, device: Device = phone): string =>
  judge(
    {
      texts: [],
      needed: [],
      subjects: [],
      missing: [],
      drawings: [],
      extents: [],
      contents: [],
      picture: box(0, 0, 640, 300),
      ...screen,
    },
    device,
    circumstances,
  )
    .map(({ kind, isInPicture }) => (isInPicture ? `${kind} inside` : kind))
    .join();

const inside = { isInPicture: true };
const log = { mayScroll: true };

test.each<[string, Partial<TextItem>[], string]>([
  ['texts that touch', [{}, { boxes: [box(99, 100)] }], ''],
  ['texts that meet', [{}, { boxes: [box(90, 105)] }], 'overlap'],
  ['labels that meet', [inside, inside], 'overlap inside'],
  ['a title that meets a label', [{}, inside], 'overlap'],
  ['a text that ends at the edge', [{ clips: [edge(112)] }], ''],
  ['a sliced text', [{ clips: [edge(106)] }], 'cut'],
  ['a text that is scrolled away', [{ clips: [edge(50)] }, {}], 'cut'],
  ['a line that is scrolled out of a log', [{ clips: [edge(50, log), edge(60)] }, {}], ''],
  ['a log that is cut itself', [{ clips: [edge(200, log), edge(60)] }], 'cut'],
  ['a text beyond the screen', [{ clips: [edge(90, { axis: 'x', isScreen: true })] }], 'off-screen'],
  ['a label beyond its picture', [{ ...inside, clips: [edge(106, inside)] }], 'cut inside'],
  ['a picture beyond its pane', [{ ...inside, clips: [edge(106)] }], 'cut'],
  ['a shortened label', [{ ...inside, name: 'n1 fail…' }], 'cut inside'],
  ['a button on a label', [{ ...inside, covers: [cover()] }, {}], 'covered'],
  ['a menu on a label', [{ ...inside, covers: [cover({ isIntended: true })] }, {}], ''],
  ['a small label', [{ ...inside, fontPx: 11.5 }], 'small inside'],
  ['two small pieces of a paragraph', [{ fontPx: 9 }, { fontPx: 9, block: 0, boxes: [box(0, 0)] }], 'small'],
])('%s', (_, texts, expected) => {
  expect(found({ texts: texts.map((more, block) => text({ block, ...more })) })).toBe(expected);
});

test('what the headline is about must be in sight, and have a label', () => {
  const n1 = { name: 'n1', node: text(), isLabelled: true };
  expect(found({ subjects: [n1] })).toBe('');
  expect(found({ subjects: [{ ...n1, isLabelled: false }] })).toBe('subject inside');
  for (const node of [null, text({ clips: [edge(106)] }), text({ covers: [cover()] })])
    expect(found({ subjects: [{ ...n1, node }] })).toBe('subject inside');
});

test('Present needs 22 px', () => {
  expect(found({ texts: [text({ fontPx: 21 })] }, {}, present)).toBe('small');
  expect(found({ texts: [text({ fontPx: 21.99 })] }, {}, present)).toBe('');
});

test('a picture needs half of the width, unless the screen is only text', () => {
  expect(found({ picture: box(0, 0, 195) })).toBe('');
  for (const picture of [box(0, 0, 190), box(300, 0, 390), box(0, 0, 390, 0), null])
    expect(found({ picture })).toBe('narrow-picture');
  expect(found({ picture: null }, { isTextOnly: true })).toBe('');
});

test('a picture must not move, even if it comes back', () => {
  expect(found({}, { trail: [box(0, 0), box(0, 0.5)] })).toBe('');
  expect(found({}, { trail: [box(0, 0), box(0, 20), box(0, 0)] })).toBe('moving-picture');
});

test('the main button must be in sight, also in a pane that may scroll', () => {
  expect(found({ needed: [text({ clips: [edge(112)] })] })).toBe('');
  expect(found({ needed: [text({ clips: [edge(106, log)] })] })).toBe('needs-scrolling');
  expect(found({ needed: [text({ covers: [cover({ isSticky: true })] })] })).toBe('needs-scrolling');
});

const n1 = { name: 'n1', box: box(0, 0, 40, 40), label: null, card: null, outline: box(0, 0, 40, 40) };
const n2 = { ...n1, name: 'n2', box: box(300, 0, 40, 40), outline: box(300, 0, 40, 40) };
const drawing = { nodes: [n1, n2], arrows: [], lines: [], sources: [box(100, 200)] };

test('a label is nearest to its own node, or in its card', () => {
  const withLabel = (label: Box, card: Box | null = null) =>
    found({ drawings: [{ ...drawing, nodes: [{ ...n1, label, card }, n2] }] });
  expect(withLabel(box(50, 14))).toBe('');
  expect(withLabel(box(190, 14))).toBe('label inside');
  expect(withLabel(box(190, 14), box(0, 0, 295, 40))).toBe('');
});

test('a line ends on its ports: at two nodes, or at a node and a source', () => {
  const withLine = (nodes: string[], ...tips: [number, number][]) =>
    found({
      drawings: [
        { ...drawing, lines: [{ name: 'a line', nodes, tips: tips.map(([x, y]) => box(x, y, 0, 0)) }] },
      ],
    });
  expect(withLine(['n1', 'n2'], [43, 20], [297, 20])).toBe('');
  expect(withLine(['n1', 'n2'], [43, 20], [280, 20])).toBe('arrow inside');
  expect(withLine(['n1', 'n2'], [43, 20], [20, 43])).toBe('arrow inside');
  expect(withLine(['n1'], [150, 200], [43, 20])).toBe('');
  expect(withLine(['n1'], [150, 180], [43, 20])).toBe('arrow inside');
});

test('a picture spans 70 % of its stage in one direction, unless it has its largest scale', () => {
  const withExtent = (drawn: Box, fontPx: number) =>
    found({ extents: [{ stage: box(0, 0, 1000, 500), drawn, fontPx }] });
  expect(withExtent(box(0, 0, 600, 300), 14)).toBe('small-picture inside');
  expect(withExtent(box(0, 0, 600, 350), 14)).toBe('');
  expect(withExtent(box(0, 0, 600, 300), 21.6)).toBe('');
});

test('an arrow runs from its sender to its receiver, through its own words', () => {
  const through = (y: number) => [
    { x: 45, y: 20 },
    { x: 170, y },
    { x: 295, y: 20 },
  ];
  const vote = { from: 'n1', to: 'n2', points: through(20), words: box(120, 14) };
  const withArrows = (...arrows: Geometry['drawings'][number]['arrows']) =>
    found({ drawings: [{ ...drawing, arrows }] });
  expect(withArrows(vote)).toBe('');
  expect(withArrows({ ...vote, points: through(20).slice(1) })).toBe('arrow inside');
  expect(withArrows({ ...vote, from: 'n2', to: 'n1' })).toContain('arrow inside');
  expect(withArrows({ ...vote, words: null })).toBe('arrow inside');
  expect(withArrows(vote, { ...vote, points: through(90) })).toContain('label inside');
});

const withContents = (contents: Partial<Contents>): string =>
  found({ contents: [{ lines: [], obstacles: [], captions: [], rows: [], ...contents }] });

test("an arrow may cross its own words and touch an edge, but not cross another thing's text or tiles", () => {
  const lines = [{ name: 'the vote', points: [{ x: 50, y: 106 }] }];
  const tile = { name: 'a tile', box: box(0, 100), owner: null };
  expect(withContents({ lines, obstacles: [tile] })).toBe('crossing inside');
  expect(withContents({ lines, obstacles: [{ ...tile, owner: 'the request' }] })).toBe('crossing inside');
  expect(withContents({ lines, obstacles: [{ ...tile, owner: 'the vote' }] })).toBe('');
  expect(withContents({ lines, obstacles: [{ ...tile, box: box(49, 100) }] })).toBe('');
});

test("a caption must not reach into another server's row", () => {
  const rows = [
    { server: 'n1', box: box(0, 0, 390, 40) },
    { server: 'n2', box: box(0, 60, 390, 40) },
  ];
  const withCaptionAt = (top: number) =>
    withContents({ rows, captions: [{ name: '3 writes lost', server: 'n1', box: box(200, top) }] });
  expect(withCaptionAt(14)).toBe('');
  expect(withCaptionAt(44)).toBe('');
  expect(withCaptionAt(55)).toBe('caption inside');
});
