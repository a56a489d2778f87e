// A pasted deployment on the stage and in a link. The test decides when its damage has been prepared.
import { beforeEach, expect, test, vi } from 'vitest';
import { auditOf, modelOf } from '../../verdict/index.ts';
import type { Model } from '../../verdict/index.ts';
import { masterInfo, read, replicaInfo } from '../../testdata/reading.ts';
import { printLink } from '../../../runs/share/codec.ts';
import { parseQuery } from '../../../runs/urls/query.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { buildLossRows, defaultLossQuestion } from '../../trials/rows.ts';
import { createMainThreadEngine } from '../../../worker/page/mainThreadEngine.ts';
import type { ToWorker } from '../../../worker/protocol.ts';
import { prepareLink } from '../../../web/panels/share/openInput.ts';
import { snapshotCurrentRun } from '../../../web/panels/share/exportRun.ts';
import { controls } from '../../../web/store/index.ts';
import { showVerdict } from './stage.ts';
import { useYourCluster } from '../state.ts';

const starts = vi.hoisted(() => {
  vi.resetModules(); // an earlier file may have imported the real `startEngine`
  vi.stubGlobal('addEventListener', () => {});
  return [] as (() => void)[];
});
vi.mock('../../../worker/page/startEngine.ts', () => ({
  startEngine: () => new Promise((resolve) => starts.push(() => resolve(createMainThreadEngine()))),
}));

const sent: ToWorker[] = [];
const frames: (() => void)[] = [];
const later = (next: (now: number) => void): void => void frames.push(() => next(0));
const moves = () => sent.filter(({ type }) => ['play', 'step', 'seek', 'act'].includes(type));

async function prepared(): Promise<void> {
  const arrival = controls.whenRunLoaded().then(() => true);
  for (const start of starts.splice(0)) start();
  for (let isThere = false; !isThere;) {
    for (const frame of frames.splice(0)) frame();
    isThere = await Promise.race([arrival, new Promise<false>((next) => setImmediate(next, false))]);
  }
}

beforeEach(() => {
  const engine = createMainThreadEngine();
  const send = (message: ToWorker): void => {
    sent.push(message);
    engine.send(message);
  };
  controls.connectEngine(
    { ...engine, send },
    { now: () => 0, requestFrame: later, soon: later, isHidden: () => false },
  );
  const link = replicaInfo('10.0.0.1', 'down', 'master_link_down_since_seconds:4000');
  const text = `10.0.0.1:6379> info\n${masterInfo('10.0.0.2')}\n10.0.0.2:6379> info\n${link}`;
  const audit = auditOf(modelOf(read(text)) as Model);
  useYourCluster.setState({ audit, rows: buildLossRows(audit, defaultLossQuestion) });
  showVerdict();
  sent.length = 0;
});

test.each([
  ['Play', controls.play],
  ['Again', controls.restartRun],
  ['a step', () => controls.step('note')],
  ['a seek', () => controls.seek(1_000_000)],
  ['an action', () => controls.adjustWorkload({ rate: 1 })],
])('%s waits for the damage, and is not forgotten', async (_, press) => {
  press();
  expect(moves()).toEqual([]);
  await prepared();
  const whole = sent.findLast(({ type }) => type === 'open');
  expect(whole).toMatchObject({ timeline: [{ action: { type: 'cut' } }] });
  expect(moves()).toMatchObject([{ run: whole?.run }]);
});

test('a link has the damage, and tells it as nobody’s act', async () => {
  await prepared();
  const run = (await snapshotCurrentRun()) as SharedRun;
  const { setUp, ...older } = run.view;
  expect(setUp).toEqual([0]);
  const reopened = async (view: SharedRun['view']) =>
    prepareLink((await printLink({ ...run, view })) ?? '', parseQuery(''));
  expect(await reopened({ ...older, setUp: [0, 700] })).toMatchObject({
    start: { opening: { setUp: [0, 700] } },
  });
  expect(await reopened(older)).toMatchObject({ start: { opening: { setUp: [0] } } });
});
