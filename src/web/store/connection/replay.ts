// Replays a run in the background on a separate engine, to remove passwords and real names from it and to answer queries
// about the result.
// Boundary: no DOM. The caller starts and closes the engine.
import type { Answer, Question } from '../../../engine/index.ts';
import type { Catalogue } from '../../../i18n/index.ts';
import { hasNames } from '../../../runs/privacy/privateNames.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { revive } from '../../../runs/timeline/branches.ts';
import type { StageInput } from '../../../scene/diagram/input.ts';
import type { FromWorker } from '../../../worker/protocol.ts';
import type { EngineConnection } from '../../../worker/page/engineConnection.ts';
import { receiveMessage } from './receive.ts';
import type { RunMessage } from './session.ts';
import { stageInputOf } from '../stage/stageInput.ts';
import { createRunStores, useStore } from '../stores.ts';
import type { RunStores } from '../stores.ts';

export interface Replay {
  /** The replayed run, with the hash that the replay computed. */
  readonly run: SharedRun;
  readonly stores: RunStores;
  query(question: Question): Promise<Answer | null>;
}

type Reply<T> = Extract<FromWorker, { type: T }>;

/**
 * Opens a run on an engine, paused at the instant `from`, and returns its stores and controls. This closes
 * whatever ran on that engine before.
 */
async function openReplay(
  engine: EngineConnection,
  { config, seed, timeline, view }: SharedRun,
  from: number,
) {
  const stores = createRunStores(useStore.getState().settings);
  const waiting: { type: string; resolve(message: FromWorker): void; reject(error: Error): void }[] = [];
  const status = { failure: null as Error | null, isOpen: true };
  engine.listen((message) => {
    if (!status.isOpen) return;
    if (message.type === 'panic') status.failure = new Error(message.error);
    else receiveMessage(stores, message, { setUp: view.setUp });
    if (status.failure) for (const request of waiting.splice(0)) request.reject(status.failure);
    if (waiting[0]?.type === message.type) waiting.shift()?.resolve(message);
  });
  const ask = <T extends FromWorker['type']>(message: RunMessage, type: T): Promise<Reply<T>> =>
    new Promise((resolve, reject) => {
      if (status.failure) return reject(status.failure);
      waiting.push({ type, reject, resolve: (reply) => resolve(reply as Reply<T>) });
      engine.send({ ...message, run: 1 });
    });
  async function sendAndCatchUp(message: RunMessage): Promise<void> {
    engine.send({ ...message, run: 1 });
    engine.send({ type: 'pause', run: 1 });
    while ((await ask({ type: 'tick', elapsed: 100 }, 'frame')).frame.behind)
      if (engine.place === 'page') await new Promise((resume) => setTimeout(resume)); // the page draws meanwhile
  }
  await sendAndCatchUp({ type: 'open', config, seed, timeline, from });
  return {
    stores,
    ask,
    seek: (at: number) => sendAndCatchUp({ type: 'seek', at }),
    leave: () => (status.isOpen = false),
  };
}

const importAnonymizer = () => import('../../../runs/privacy/nameless.ts');

/**
 * Returns node ids that the run's own nodes had at some time. It replays only until it has seen all ids that
 * occur in the run's commands.
 */
async function findOwnNodeIds(
  run: SharedRun,
  engine: () => Promise<EngineConnection>,
): Promise<readonly string[]> {
  const { nameless } = await importAnonymizer();
  const idsInCommands: string[] = [];
  nameless({ ...run, beside: undefined, branches: undefined }, { has: (id) => idsInCommands.push(id) > 0 });
  if (idsInCommands.length === 0) return [];
  const { stores, seek, leave } = await openReplay(await engine(), run, 0);
  const ids = new Set<string>();
  for (const at of new Set([0, ...run.timeline.map((timed) => timed.at)])) {
    await seek(at);
    for (const { id } of stores.state.getState().nodes) ids.add(id);
    if (idsInCommands.every((id) => ids.has(id))) break;
  }
  leave();
  return [...ids];
}

/** What an anonymized run keeps. The passwords of `lessonText` are public. */
export interface KeptParts {
  readonly keepsNames?: boolean;
  readonly keepsPasswords?: boolean;
  readonly lessonText?: string;
}

/**
 * Returns a copy of a run without its passwords and real names, and without a hash, or the run itself if it has
 * neither. Most runs need no engine for this.
 */
export async function anonymizeRun(
  run: SharedRun,
  engine: () => Promise<EngineConnection>,
  { keepsNames, keepsPasswords, lessonText }: KeptParts = {},
): Promise<SharedRun> {
  const { withoutPasswords } = await import('../../../runs/privacy/passwords/run.ts');
  const safe = keepsPasswords ? run : withoutPasswords(run, lessonText);
  if (keepsNames || !hasNames(run)) return safe;
  const { nameless } = await importAnonymizer();
  const ids: string[] = [];
  for (const one of run.beside ? [run, run.beside] : [run])
    for (const { actions: timeline } of one.branches ? revive(one.branches).all : [{ actions: one.timeline }])
      ids.push(...(await findOwnNodeIds({ ...one, timeline }, engine)));
  return nameless(safe, new Set(ids));
}

/** Anonymizes a run and replays it, to compute its new hash and to answer queries about it. */
export async function replayAnonymized(
  named: SharedRun,
  engine: EngineConnection,
  kept?: KeptParts,
): Promise<Replay> {
  const { beside: other, ...run } = await anonymizeRun(named, () => Promise.resolve(engine), kept);
  async function replayAndHash(one: SharedRun) {
    const opened = await openReplay(engine, one, one.at);
    const { hash } = await opened.ask({ type: 'hash' }, 'hash');
    return { ...opened, run: { ...one, hash } };
  }
  const beside = other && (await replayAndHash(other));
  beside?.leave();
  const { stores, ask, run: front } = await replayAndHash(run);
  return {
    run: { ...front, ...(beside && { beside: beside.run }) },
    stores,
    query: async (question) => (await ask({ type: 'query', question }, 'answer')).answer,
  };
}

/** Replays one run up to its instant, and answers a question about it. */
export async function queryReplay(
  run: SharedRun,
  question: Question,
  engine: EngineConnection,
): Promise<Answer | null> {
  const { ask } = await openReplay(engine, run, run.at);
  return (await ask({ type: 'query', question }, 'answer')).answer;
}

/** Returns the input with which a stage draws the latest frame of a replay. */
export function stageInputOfReplay(
  { run, stores }: { run: Pick<SharedRun, 'config'>; stores: RunStores },
  words: Catalogue,
): StageInput {
  const latest = stores.frames.current();
  if (!latest) throw new Error('the run has sent no frame');
  const texts = run.config.deployment === 'cluster' ? words.stage : words.slotless.stage;
  return stageInputOf(stores.state.getState(), latest, { texts, generation: 1, reducedMotion: false });
}
