// Flow gives room to sentinels, zones, the headline's subject and a redirect, on every stage and in both languages.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../i18n/en/index.ts';
import { catalogue as ko } from '../../i18n/ko/index.ts';
import { estimateTextWidth, fontSizesFor } from '../diagram/fontSizes.ts';
import { touches } from '../diagram/freePlace.ts';
import { boxAround, overlaps, padBox } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import type { Exchange, StageInput } from '../diagram/input.ts';
import { pillBox } from '../diagram/textBounds.ts';
import { createStageState, updateStageState } from '../stage/stageState.ts';
import { inputAfter } from '../testdata/afterTranscript.ts';
import { flow } from './index.ts';
import { flowOccupiedBoxes } from './scene.ts';
import type { FlowScene } from './shapes.ts';

const stages = [
  { width: 390, height: 290, theme: 'light' },
  { width: 195, height: 185, theme: 'light' },
  { width: 1060, height: 670, theme: 'light' },
  { width: 640, height: 380, theme: 'slide' },
  { width: 1280, height: 490, theme: 'slide' },
] as const;

/** First that of a phone in English. Nothing in them lies on anything else, or outside. */
function scenesOf(given: StageInput, exchange: Exchange | null = null): FlowScene[] {
  return stages.flatMap(({ theme, ...size }) =>
    [en, ko].map((words) => {
      const input = { ...given, texts: given.deployment === 'cluster' ? words.stage : words.slotless.stage };
      const layout = flow.createLayout()({
        input,
        size,
        type: fontSizesFor(size.width, theme),
        measure: estimateTextWidth,
      });
      const letters = { type: layout.type, measure: estimateTextWidth };
      const scene = flow.scene({ input, layout, exchange, quiet: false, ...letters });
      const boxes = [
        ...flowOccupiedBoxes(scene, letters),
        ...scene.clients.map(({ box }) => box),
        ...scene.pills.map(pillBox),
      ].map((box) => ({
        ...box,
        bottom: box.bottom - 0.5,
      }));
      const isWrong = (box: Box): boolean =>
        Math.min(box.left, box.top, size.width - box.right, size.height - box.bottom) < 0 ||
        boxes.some((other) => other !== box && overlaps(box, other));
      expect(boxes.filter(isWrong), `${size.width} px, ${words.language}`).toEqual([]);
      return scene;
    }),
  );
}

const stateOf = ({ nodes }: FlowScene, name: string) =>
  nodes.find((node) => node.name === name)?.label?.lines.at(-1);
const linesOf = ({ lines = [] }: FlowScene): string[] =>
  lines.map(({ kind, ends }) => `${kind} ${ends.join()}`);

const watched = 'sentinel replicas=2 down-after-milliseconds=2000 seed=7';

test('the line shows what the sentinels know: it changes only after a ping to a frozen master', () => {
  const lines = (wait: string) =>
    scenesOf(inputAfter(watched, 'run for=1s', 'kill s3', 'freeze n1', `run for=${wait}`)).map(linesOf);
  for (const each of lines('1ms')) expect(each).toEqual(['answered s1,s2,n1']);
  for (const each of lines('1.6s')) expect(each).toEqual(['unanswered s1,s2,n1']);
});

test.for([3, 5, 12])('among %i sentinels, a still shows who asks and who has said yes', (count) => {
  const calm = inputAfter(`${watched} sentinels=${count}`);
  const candidate = `s${count}`;
  const failover = { state: 'wait_start', epoch: 9, votes: 1, needed: 2, promoted: null };
  const changes: Record<string, object> = {
    s1: { vote: { for: candidate, epoch: 8 } },
    s2: { vote: { for: candidate, epoch: 9 } },
    [candidate]: { failover },
  };
  const nodes = calm.nodes.map((node) => ({ ...node, ...changes[node.name] }));
  const scenes = scenesOf({ ...calm, nodes, subject: { nodes: [candidate, 'n1', 's2'] } });
  // Half of a phone's stage has room only for the sentinels themselves.
  for (const scene of scenes.filter(({ layout }) => layout.width > 195)) {
    expect([stateOf(scene, candidate)?.tone, stateOf(scene, 's2')?.tone]).toEqual(['asking', 'agreed']);
  }
});

test.for([190, 195])('sentinels without room for labels keep their caption on a stage of %i px', (width) => {
  const input = { ...inputAfter(watched), texts: en.slotless.stage };
  // The estimate is too generous for this word. In a wide font, its letters have half an em.
  const staging = createStageState({ width, height: 380 }, (text, _, px) => (text.length * px) / 2, flow);
  const { texts } = updateStageState(staging, input, 1).scene;
  expect(texts.map(({ labelOf }) => labelOf?.join())).toContain('s1,s2,s3');
});

test('a zone is a named box around its server and its sentinel, and a lost one says so', () => {
  const scene = scenesOf(inputAfter(`${watched} zones=3`, 'kill z1', 'kill n2', 'run for=1ms')).find(
    ({ layout }) => layout.width === 1060,
  );
  const inside = scene?.layout.zones.map(({ box }) =>
    scene.nodes.flatMap((node) => (overlaps(boxAround(node), box) ? node.name : [])).join(' '),
  );
  expect(inside).toEqual(['n1 s1', 'n2 s2', 'n3 s3']);
  expect(scene?.texts.map(({ text }) => text)).toEqual(['zone 1 is down', 'zone 2', 'zone 3']);
});

const cluster = inputAfter('cluster masters=6 replicas=1 seed=7', 'kill n1', 'run for=1ms');

test('while a shard has a fault, the headline unfolds no other', () => {
  const rowsAbout = (...nodes: string[]) =>
    scenesOf({ ...cluster, subject: { nodes } }).map(({ layout }) => layout.tiles.servers.join(' '));
  expect(new Set([...rowsAbout('n1'), ...rowsAbout('n3', 'n12', 'n1')])).toEqual(new Set(['n1 n7']));
});

test('without a fault, the rows are those of the latest action, whatever the headline says', () => {
  const calm = inputAfter('cluster masters=6 replicas=1 seed=7', 'freeze n2', 'thaw n2');
  const rowsAbout = (...nodes: string[]) =>
    scenesOf({ ...calm, subject: { nodes } }).map(({ layout }) => layout.tiles.servers.join(' '));
  expect(new Set([...rowsAbout('n1'), ...rowsAbout('n3', 'n12')])).toEqual(new Set(['n2 n8']));
});

test('a redirect names its server, unless the headline is about something else', () => {
  const hops = [
    { to: 'n2', how: 'moved', answer: `MOVED 7000 ${cluster.nodes[2]?.address}`, askedAt: 0 },
    { to: 'n3', how: 'ok', answer: 'OK', askedAt: 1 },
  ];
  const exchange = {
    client: 'w1',
    number: 1,
    text: 'SET a-very-long-key-indeed 1',
    key: 'a',
    slot: 7000,
    hops,
  } as unknown as Exchange;
  const input = { ...inputAfter('cluster masters=6 replicas=1 seed=7'), processes: ['w1'] };
  for (const scene of scenesOf(
    { ...input, subject: { nodes: ['n2', 'n3'], message: 'request' } },
    exchange,
  )) {
    expect(scene.rays.map(({ kind }) => kind)).toEqual(['moved', 'again']);
    expect(scene.pills[0]?.lines.join(' ')).toMatch(/^MOVED .*n3/);
  }
  for (const scene of scenesOf({ ...input, subject: { nodes: ['n2', 'n3'] } }, exchange)) {
    expect(scene.rays.map(({ kind }) => kind)).toContain('moved');
    expect(scene.pills).toEqual([]);
  }
});

test.each([
  ['w1', 'NOREPLICAS', ['replication replicas=1 seed=7']],
  ['c1', 'CLUSTERDOWN', ['cluster masters=3 replicas=1 seed=7', 'cut n1 | n2 n3 n4 n5 n6', 'run for=1s']],
])('the error of %s, %s, stands at its arrow or its card', (client, answer, lines) => {
  const hops = [{ to: 'n1', how: 'error', answer, askedAt: 1, answeredAt: 2 }] as const;
  const exchange = { client, number: 1, text: 'SET a 1', key: 'a', slot: null, done: true, hops };
  const subject = { nodes: ['n1'], message: 'request' } as const;
  const scenes = scenesOf({ ...inputAfter(...lines), processes: [client], subject }, exchange);
  const isAtCard = ({ pills, clients, rays }: FlowScene): boolean =>
    pills.every((pill) =>
      [...clients.map(({ box }) => box), ...rays.map(({ path }) => path)].some((own) =>
        touches(padBox(pillBox(pill), pill.height), own),
      ),
    );
  expect(scenes[0]?.pills).toHaveLength(1);
  expect(scenes.map(isAtCard)).not.toContain(false);
});

test.each(['1) "bg:1734678" 2) "bg:64769193" 3) "bg…', '"1767225601432-0"'])(
  'a long reply does not reach over the servers: %s',
  (answer) => {
    const hops = [{ to: 'n1', how: 'ok', answer, askedAt: 1, answeredAt: 2 }] as const;
    const exchange = { client: 'c1', number: 1, text: 'KEYS *', key: null, slot: null, done: true, hops };
    const input = { ...inputAfter('replication replicas=2 seed=7'), processes: ['c1'] };
    for (const { pills, layout } of scenesOf(input, exchange))
      expect(pills.filter((pill) => pillBox(pill).right > (layout.positions.get('n1')?.x ?? 0))).toEqual([]);
  },
);
