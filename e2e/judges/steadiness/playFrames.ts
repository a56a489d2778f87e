// Plays a run on a page without a browser, and records the geometry of each frame of a view on three stages.
import { catalogue } from '../../../src/i18n/en/index.ts';
import { estimateTextWidth, fontSizesFor } from '../../../src/scene/diagram/fontSizes.ts';
import type { StageInput } from '../../../src/scene/diagram/input.ts';
import type { Layout } from '../../../src/scene/diagram/layout.ts';
import type { Scene } from '../../../src/scene/diagram/shapes.ts';
import { stageKeyOf } from '../../../src/scene/diagram/stageKey.ts';
import type { StageView } from '../../../src/scene/stage/view.ts';
import { sentenceOf } from '../../../src/story/sentence/index.ts';
import { firstBriefNoteNumber, firstRecentNoteNumber, runMetricsOf } from '../../../src/story/state/facts.ts';
import { isSentinel, isServer, nonMemberNames } from '../../../src/story/state/servers.ts';
import { stageInputOf } from '../../../src/web/store/stage/stageInput.ts';
import { create } from '../../../src/engine/index.ts';
import { receiveMessage } from '../../../src/web/store/connection/receive.ts';
import { defaultSettings } from '../../../src/web/store/state.ts';
import { createRunStores } from '../../../src/web/store/stores.ts';
import type { RunStores } from '../../../src/web/store/stores.ts';
import { createHost } from '../../../src/worker/host.ts';
import type { FromWorker } from '../../../src/worker/protocol.ts';
import type { Triple } from '../picture/page.ts';
import type { FrameGeometry, JudgedFrame, ServerFacts } from './compareFrames.ts';

const stages = [
  { name: 'desktop', width: 1060, height: 670, theme: 'auto', hasField: true },
  { name: 'projector', width: 1280, height: 540, theme: 'slide', hasField: false },
  { name: 'phone', width: 390, height: 548, theme: 'auto', hasField: true },
] as const;

const FRAME_US = 700_000;
const MAX_EVENT_STEPS = 8;

export interface JudgedView<L extends Layout, S extends Scene<L>> {
  readonly view: StageView<L, S>;
  geometryOf(scene: S, input: StageInput): FrameGeometry;
}

export interface RunToPlay extends Triple {
  /** The instant at which the run ends, in µs. */
  readonly end: number;
  /** The key that the page follows from the start. */
  readonly followed?: string;
}

export interface StageRecording {
  readonly stage: string;
  readonly frames: RecordedFrame[];
}

export interface RecordedFrame extends JudgedFrame {
  readonly at: number;
  readonly isVote: boolean;
  readonly hasKeys: boolean;
  /** The actions and faults so far, the servers' shards and the followed keys, as a text to compare. */
  readonly actionsAndFaults: string;
  readonly masters: readonly string[];
  /** The servers that have not joined the deployment. */
  readonly outsiders: readonly string[];
  /** The names of the servers that have a sign for a loss. */
  readonly losses: readonly string[];
}

const actionsAndFaultsOf = ({ at, nodes, deployment, cuts, key }: StageInput, { timeline }: Triple): string =>
  JSON.stringify([
    timeline.filter((action) => action.at <= at).length,
    nodes.map((node) => [node.name, node.process, isServer(node) && deployment === 'cluster' && node.shard]),
    cuts,
    key?.names ?? key?.name,
  ]);

function layoutReasonsOf({ at, nodes, deployment, cuts, key }: StageInput, { timeline }: Triple): string {
  return JSON.stringify([
    timeline.filter((action) => action.at <= at).length,
    deployment,
    nodes.map((node) => [node.name, isServer(node) && deployment === 'cluster' ? node.shard : 0]),
    [...nonMemberNames(nodes, deployment)],
    cuts,
    key?.names ?? key?.name,
  ]);
}

const serversOf = ({ nodes, deployment, ring, key, data }: StageInput): Map<string, ServerFacts> =>
  new Map(
    nodes.filter(isServer).map(({ name, shard, role, process }) => [
      name,
      {
        shard: deployment === 'cluster' ? shard : 0,
        role: [role, ring.some(({ owner }) => owner === name)].join(),
        reasonsToShow: [process, data?.lostSinceFault?.includes(name), key?.master === name].join(),
      },
    ]),
  );

/** Opens a run in the page's real worker and store. Each function returns once its frame has arrived. */
export function openRun(triple: Triple) {
  const stores = createRunStores(defaultSettings);
  const lastFrame = { isBehind: false };
  function post(message: FromWorker): void {
    if (message.type === 'panic') throw new Error(message.error);
    if (message.type === 'frame') lastFrame.isBehind = message.frame.behind;
    receiveMessage(stores, message);
  }
  const host = createHost({ post, create, wall: { now: () => 0, sliceMs: 60, share: 0 } });
  function send(message: Parameters<typeof host.receive>[0]): void {
    host.receive(message);
    do host.receive({ type: 'tick', run: 1, elapsed: 100 });
    while (lastFrame.isBehind);
  }
  send({ type: 'open', run: 1, ...triple, from: 1000 });
  send({ type: 'pause', run: 1 });
  return { stores, send };
}

/** Returns what the headline is about, which a view may keep in sight. */
function subjectOf({ state, live }: RunStores): StageInput['subject'] {
  const { run, nodes, notes, keyView, ...rest } = state.getState();
  const { at, totals, clients } = live.getState();
  if (!run) return undefined;
  const facts = {
    ...rest,
    ...runMetricsOf(totals, clients),
    run,
    notes,
    at,
    nodes: nodes.filter(isServer),
    sentinels: nodes.filter(isSentinel),
    justFrom: firstBriefNoteNumber(notes, at),
    recentFrom: firstRecentNoteNumber(notes, at),
  };
  return sentenceOf(facts, catalogue, { keyView, mode: 'figure' }).subject;
}

const isFailingOver = ({ nodes }: StageInput): boolean =>
  nodes
    .filter(isServer)
    .some(({ role, state, election }) => election || (role === 'master' && state === 'suspected'));

export function inputOf(stores: RunStores): StageInput {
  const state = stores.state.getState();
  const latest = stores.frames.current();
  if (!latest) throw new Error('no frame has arrived');
  const texts = state.run?.config.deployment === 'cluster' ? catalogue.stage : catalogue.slotless.stage;
  return {
    ...stageInputOf(state, latest, { texts, generation: 1, reducedMotion: false }),
    key: stageKeyOf(state.keyView, catalogue),
    subject: subjectOf(stores),
  };
}

/** Goes through a run at steady intervals, and from event to event during a failover, so that votes are seen. */
export function playFrames<L extends Layout, S extends Scene<L>>(
  { end, followed, ...triple }: RunToPlay,
  { view, geometryOf }: JudgedView<L, S>,
): StageRecording[] {
  const { stores, send } = openRun(triple);
  if (followed) send({ type: 'follow', run: 1, key: followed });
  const recorders = stages.map(({ name, theme, hasField, ...size }) => {
    const layoutOf = view.createLayout();
    const typography = { type: fontSizesFor(size.width, theme), measure: estimateTextWidth };
    const recording: StageRecording = { stage: name, frames: [] };
    function sceneOf(given: StageInput): S {
      const input = { ...given, hasField, isPlayground: true, settings: { ...given.settings, theme } };
      const layout = layoutOf({ input, size, ...typography });
      return view.scene({
        input,
        layout,
        exchange: input.exchanges.at(-1) ?? null,
        quiet: false,
        ...typography,
        type: layout.type ?? typography.type,
      });
    }
    return { recording, sceneOf };
  });
  let lastWanted = '';
  let eventSteps = 0;
  for (let input = inputOf(stores); input.at < end; input = inputOf(stores)) {
    const scenes = recorders.map(({ sceneOf }) => sceneOf(input));
    const wanted = scenes[0] && view.wants?.(scenes[0].layout);
    if (wanted && JSON.stringify(wanted) !== lastWanted) {
      lastWanted = JSON.stringify(wanted);
      send({ type: 'subscribe', run: 1, wanted });
      continue;
    }
    scenes.forEach((scene, index) => {
      const geometry = geometryOf(scene, input);
      const frames = recorders[index]?.recording.frames ?? [];
      const hasMemoryLimit = input.nodes.some((node) => isServer(node) && node.maxmemory > 0);
      const before = frames.at(-1)?.hasMemoryLimit === hasMemoryLimit ? frames.at(-1) : undefined;
      frames.push({
        ...geometry,
        at: input.at,
        isVote: input.nodes.some((node) => isServer(node) && node.election?.phase === 'waitingVotes'),
        hasKeys: input.nodes.some((node) => isServer(node) && node.keys > 0),
        hasMemoryLimit,
        peakAmount: Math.max(before?.peakAmount ?? 0, ...geometry.amounts.values()),
        layoutReasons: layoutReasonsOf(input, triple),
        actionsAndFaults: actionsAndFaultsOf(input, triple),
        outsiders: [...nonMemberNames(input.nodes, input.deployment)],
        losses: input.data?.lost.map(({ name }) => name) ?? [],
        masters: input.nodes.flatMap(({ name, role }) => (role === 'master' ? name : [])),
        servers: serversOf(input),
      });
    });
    if (isFailingOver(input) && eventSteps++ < MAX_EVENT_STEPS)
      send({ type: 'step', run: 1, by: 'event', back: false });
    else send({ type: 'seek', run: 1, at: input.at + FRAME_US });
  }
  return recorders.map(({ recording }) => recording);
}
