// From a frame to state, and back to messages: the store wakes its readers only when something happened.
import { beforeEach, describe, expect, test } from 'vitest';
import type { NodeView } from '../../engine/survey/view.ts';
import { parseConfig } from '../../engine/config.ts';
import { splitText } from '../../runs/transcript/words.ts';
import type { Config } from '../../engine/config.ts';
import type { Note } from '../../engine/record.ts';
import type { LedgerPage } from '../../engine/index.ts';
import type { Frame, FromWorker, ToWorker } from '../../worker/protocol.ts';
import type { EngineConnection } from '../../worker/page/engineConnection.ts';
import { beside, controls, front, frames, useLive, useStore } from './index.ts';
import { isComparing } from './runs/openRuns.ts';
import { compareWith, compareWithCurrent } from './runs/comparing.ts';

const sent: ToWorker[] = [];
let say: (message: FromWorker) => void = () => {};
const remote: EngineConnection = {
  place: 'page',
  send: (message) => sent.push(message),
  listen: (next) => (say = next),
  close() {},
};
const clock = { now: () => 0, requestFrame() {}, soon() {}, isHidden: () => false };

const node = (index: number, change: Partial<NodeView> = {}): NodeView =>
  ({ index, name: `n${index + 1}`, process: 'up', cutOff: false, ...change }) as NodeView;
const note = (n: number): Note =>
  ({ n, at: n, process: 'n1', type: 'killed', causes: [] }) as unknown as Note;

const totals = {
  requests: 0,
  redirects: 0,
  errors: 0,
  writesAcknowledged: 0,
  writesLost: 0,
  writesRecovered: 0,
  writesAtRisk: 0,
  unserved: 0,
  unreadable: 0,
  unservedInIncident: 0,
  lostInIncident: 0,
  outagesInIncident: 0,
  keysLost: 0,
  keysEvicted: 0,
  missRatio: 0,
};
const quiet: Frame = {
  at: 1,
  playing: true,
  speed: 0.25,
  director: true,
  behind: false,
  holding: 0,
  coming: false,
  reset: false,
  notes: [],
  processes: null,
  nodes: [],
  ring: null,
  outlook: null,
  cuts: null,
  clients: [],
  totals,
  end: 1,
  hash: null,
  exchanges: [],
  strip: null,
  branches: null,
  metrics: new Float64Array(),
  flights: new Float64Array(),
};

const run = (): number => sent.findLast(({ type }) => type === 'open')?.run ?? 0;
const show = (change: Partial<Frame>): void =>
  say({ type: 'frame', run: run(), frame: { ...quiet, ...change } });
const names = ['n1', 'n2', 'n3', 'w1'];

beforeEach(() => {
  sent.length = 0;
  controls.startPage({ remote, opening: 'three-masters', clock });
  say({ type: 'opened', run: run(), config: parseConfig({}) as Config, seed: 7, processes: names });
  show({ reset: true, processes: names, nodes: [node(0), node(1), node(2)] });
});

describe('the store', () => {
  test('opens a preset and knows it by name', () => {
    expect(sent[0]).toMatchObject({ type: 'open', seed: 7, timeline: [] });
    expect(useStore.getState().run).toMatchObject({ preset: 'three-masters', seed: 7 });
  });

  test('wakes no reader while only the clock moves', () => {
    let woken = 0;
    const stop = useStore.subscribe(() => woken++);
    for (let at = 2; at < 20; at++) show({ at });
    stop();
    expect(woken).toBe(0);
    expect(frames.current()?.at).toBe(19);
  });

  test('keeps the objects of nodes that did not change', () => {
    const [, before] = useStore.getState().nodes;
    show({ nodes: [node(0, { process: 'dead' })] });
    const { nodes } = useStore.getState();
    expect(nodes.map(({ process }) => process)).toEqual(['dead', 'up', 'up']);
    expect(nodes[1]).toBe(before);
  });

  test('gathers notes, and starts anew after a jump', () => {
    show({ notes: [note(1), note(2)] });
    show({ notes: [note(3)] });
    expect(useStore.getState().notes.map(({ n }) => n)).toEqual([1, 2, 3]);
    show({ reset: true, notes: [note(1)], nodes: [node(0)] });
    expect(useStore.getState().notes.map(({ n }) => n)).toEqual([1]);
    expect(useStore.getState().nodes).toHaveLength(1);
  });

  test('hands the stage one picture a frame, and what a person picks at once', () => {
    const seen: (string | null)[] = [];
    const stop = frames.subscribe(({ selection }) => seen.push(selection));
    show({});
    controls.select('n2');
    stop();
    expect(seen).toEqual([null, null, 'n2']);
  });

  test('sends the read of a key at once, so that no later press overtakes it', () => {
    sent.length = 0;
    void controls.readKey('name');
    controls.kill('n1');
    expect(sent.filter(({ type }) => type === 'act')).toMatchObject([
      { action: { argv: ['GET', 'name'] }, readsAnyType: true },
      { action: { type: 'kill' } },
    ]);
    controls.followKey(null);
  });

  test('sends the actions of one press together to the run that is open', () => {
    sent.length = 0;
    const opened = useStore.getState().run?.number;
    const cut = { type: 'cut', from: ['n2'], to: ['*'], oneWay: false } as const;
    controls.perform({ type: 'kill', id: 'n1' }, cut);
    controls.command('w1', splitText('SET 이름 "a b"') ?? []);
    expect(sent).toMatchObject([
      { type: 'act', run: opened, action: { type: 'kill', id: 'n1' }, followedBy: [cut] },
      {
        type: 'act',
        run: opened,
        action: { id: 'w1', argv: ['SET', 'ì\x9D´ë¦\x84', 'a b'] },
        followedBy: [],
      },
    ]);
  });

  test('refuses to add a server for a press that does not know of the previous one yet', async () => {
    const addReplica = [{ type: 'add' }, { type: 'command', id: 'n7', argv: ['REPLICAOF', 'n1'] }] as const;
    void controls.press(addReplica);
    expect(await controls.press(addReplica)).toEqual({ refusal: 'stillAdding' });
  });

  test('ignores what a run says that is no longer open', () => {
    const old = run();
    controls.restartRun();
    say({ type: 'frame', run: old, frame: { ...quiet, notes: [note(9)] } });
    expect(useStore.getState().notes).toEqual([]);
    expect(run()).toBe(old + 1);
  });

  test('stays usable after a panic, and has its report', async () => {
    const report = 'Error: the engine broke, while it handled a tick';
    say({ type: 'panic', run: run(), error: 'Error: the engine broke', report });
    expect(useStore.getState()).toMatchObject({ problem: { kind: 'panic', report }, playing: false });
    controls.restartRun();
    expect(useStore.getState().problem).toBeNull();
  });

  test('refuses a wrong configuration or seed without losing the run that is open', () => {
    const before = run();
    expect(controls.openConfig({ masters: 0 }, 1)).toMatchObject({ field: 'masters' });
    expect(controls.openConfig({}, -1)).toMatchObject({ field: 'seed' });
    expect(run()).toBe(before);
    expect(useStore.getState().problem).toMatchObject({ kind: 'config' });
  });

  test('shows the clock as text a few times a second, and exactly when it stands', () => {
    show({ at: 77, playing: false });
    expect(useLive.getState().at).toBe(77);
  });
});

describe('two runs side by side', () => {
  const other = { config: { deployment: 'standalone' }, seed: 7, timeline: [], from: 0, preset: null };
  const opens = () => sent.filter((message) => message.type === 'open');
  const acts = () => sent.flatMap((message) => (message.type === 'act' ? [message] : []));

  beforeEach(() => {
    compareWith(other);
    const [first, second] = opens().slice(-2);
    const config = parseConfig({}) as Config;
    say({ type: 'opened', run: first?.run ?? 0, config, seed: 7, processes: names });
    say({ type: 'opened', run: second?.run ?? 0, config, seed: 7, processes: ['n1', 'w1'] });
  });

  test('begin together, the second under the clock of the first', () => {
    const [first, second] = opens().slice(-2);
    expect(first).not.toHaveProperty('beside');
    expect(second).toMatchObject({ beside: first?.run, config: { deployment: 'standalone' } });
    expect(isComparing()).toBe(true);
  });

  test('are both told what is done', () => {
    controls.kill('n1');
    expect(acts().map(({ action }) => action)).toEqual([
      { type: 'kill', id: 'n1' },
      { type: 'kill', id: 'n1' },
    ]);
  });

  test('have stores of their own, and one selection', () => {
    const second = opens().at(-1)?.run ?? 0;
    say({ type: 'frame', run: second, frame: { ...quiet, at: 5, nodes: [node(8)] } });
    controls.select('n9');
    expect(beside.state.getState()).toMatchObject({ nodes: [{ name: 'n9' }], selection: 'n9' });
    expect(useStore.getState().nodes).toEqual([]);
    const error = { why: 'unknown', id: 'n9' } as unknown as Extract<
      FromWorker,
      { type: 'refused' }
    >['error'];
    say({ type: 'refused', run: second, error });
    expect(beside.state.getState().problem).toMatchObject({ kind: 'action' });
    expect(useStore.getState().problem).toBeNull();
    controls.dismissProblem();
    expect(beside.state.getState().problem).toBeNull();
  });

  test('begin again together, and part', () => {
    controls.restartRun();
    expect(
      opens()
        .slice(-2)
        .map(({ beside: companion }) => companion),
    ).toEqual([undefined, run() - 1]);
    controls.stopComparing();
    expect(sent.at(-1)).toEqual({ type: 'close', run: opens().at(-1)?.run });
    controls.kill('n1');
    expect(acts()).toHaveLength(1);
    controls.openPreset('smallest');
    expect(isComparing()).toBe(false);
  });
});

describe('a look into the run', () => {
  const question = { kind: 'ledger', count: 10, lostOnly: false } as const;
  const page = (at: number) => ({ kind: 'ledger', at, totals: {}, rows: [] }) as unknown as LedgerPage;

  test('is answered in the order of the questions', async () => {
    const answers = [controls.query(front, question), controls.query(front, question)];
    expect(sent.at(-1)).toEqual({ type: 'query', run: run(), question });
    for (const at of [1, 2]) say({ type: 'answer', run: run(), answer: page(at) });
    expect((await Promise.all(answers)).map((answer) => answer?.at)).toEqual([1, 2]);
  });

  test('of a run that is closed is never shown', async () => {
    const answer = controls.query(front, question);
    controls.openPreset('smallest');
    expect(await answer).toBeNull();
    expect(await controls.query(beside, question)).toBeNull();
  });
});

test('two worlds show their figures of the same instant, whichever of them has news', () => {
  const own = run();
  compareWith({ ...controls.currentOpening(), timeline: [] } as Parameters<typeof compareWith>[0]);
  const other = run();
  for (let at = 2; at < 8; at++) {
    say({ type: 'frame', run: other, frame: { ...quiet, at, reset: at === 2, ring: at === 3 ? [] : null } });
    say({ type: 'frame', run: own, frame: { ...quiet, at, ring: at === 5 ? [] : null } });
    expect(beside.live.getState().at).toBe(front.live.getState().at);
  }
  expect(beside.live.getState().at).toBeGreaterThanOrEqual(5);
});

test('two branches open at the end of the longer one, and are in step once the second has caught up', () => {
  const own = run();
  show({
    at: 18,
    end: 18,
    branches: { current: 2, given: 0, all: [], undo: null, redo: null, ends: { 1: 90 } },
  });
  compareWithCurrent({ id: 1, parent: null, name: '', shared: 0, forkedAt: 0, actions: [], undone: false });
  expect(sent.findLast(({ type }) => type === 'open')).toMatchObject({ from: 90, beside: own });
  say({ type: 'opened', run: run(), config: parseConfig({}) as Config, seed: 7, processes: names });
  const isInStepAt = (at: number, otherAt: number): boolean => {
    show({ at: otherAt, behind: otherAt < 90 });
    say({ type: 'frame', run: own, frame: { ...quiet, at, behind: otherAt < 90 } });
    return beside.state.getState().isInStep;
  };
  expect([isInStepAt(18, 2), isInStepAt(90, 90)]).toEqual([false, true]);
  expect(beside.live.getState().at).toBe(90);
});
