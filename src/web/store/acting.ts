// Sends a person's actions (kill, cut, commands …) and the page's queries to the run in the worker.
import { withBroadcastSettings } from '../../story/offers/broadcastSettings';
import type { AnswerTo, Question } from '../../engine';
import type { Action, Duration } from '../../engine/record';
import type { ClientTotals } from '../../engine/survey/view';
import { versionOfWorld } from '../../runs/share/compared';
import { isServer } from '../../story/state/servers';
import { translateAction } from '../../story/offers/translation';
import type { ComparedCluster } from '../../story/offers/translation';
import { awaitAnswer } from './pendingQueries';
import type { RunRecord } from './pendingQueries';
import { nextActionTime } from './runStorage';
import { session, sendToRun } from './session';
import type { OpenRunHandle, RunMessage } from './session';
import { beside, front } from './stores';
import type { RunStores } from './stores';

/** Returns the version, servers and notes of a run, or null unless it is an open cluster. */
export function clusterIn(stores: RunStores): ComparedCluster | null {
  const { run, nodes, notes } = stores.state.getState();
  const opened = stores === front ? session.front : session.beside;
  if (!opened || run?.config.deployment !== 'cluster') return null;
  return { version: versionOfWorld(opened.opening), servers: nodes.filter(isServer), notes };
}

/** The runs that have got an action from the event handler that is running now. */
const runsInPress = new Set<OpenRunHandle>();

/**
 * Sends a person's action to a run, and records when they acted. All actions that one event handler sends
 * count as one press, which one undo takes back.
 */
export function sendAction(message: Extract<RunMessage, { type: 'act' }>, to = session.front): void {
  if (to) front.state.setState({ actedAt: nextActionTime() });
  sendToRun(to && runsInPress.has(to) ? { ...message, continuesPress: true } : message, to);
  if (to) runsInPress.add(to);
  queueMicrotask(() => runsInPress.clear());
}

/**
 * Sends an action to the open run. Two compared runs both get it, each translated to the commands of its own
 * Redis version.
 */
function actOnOpenRuns(action: Action): void {
  const [first, second] = session.beside ? [clusterIn(front), clusterIn(beside)] : [];
  const isPair = first && second;
  actOn(front, isPair ? translateAction(action, second, first) : action);
  actOn(beside, isPair ? translateAction(action, first, second) : action);
}

/** Returns the actions of a run up to the instant that it shows. */
export function pastActions({ state, frames }: RunStores): Action[] {
  const now = frames.current()?.at ?? 0;
  return state.getState().strip.actions.flatMap(({ at, action }) => (at <= now ? action : []));
}

function actOn(stores: RunStores, requested: Action): void {
  const group = stores.state.getState().run?.config.masterName ?? 'mymaster';
  for (const action of withBroadcastSettings(requested, pastActions(stores), group))
    sendAction({ type: 'act', action }, stores === front ? session.front : session.beside);
}

/** Sends any action to the open run, and to the one that is compared with it. */
export const perform = (action: Action): void => actOnOpenRuns(action);

export const kill = (id: string): void => actOnOpenRuns({ type: 'kill', id });
export const cut = (from: readonly string[], to: readonly string[]): void =>
  actOnOpenRuns({ type: 'cut', from, to, oneWay: false });

/**
 * Sends a Redis command to a client (c1) or a node (n1). The arguments are byte strings, as `splitText` in
 * transcript/words.ts returns them.
 */
export const command = (id: string, argv: readonly string[]): void =>
  actOnOpenRuns({ type: 'command', id, argv });

/**
 * Sends a Redis command that was typed in the terminal. If the run is paused, time advances until the reply
 * has arrived.
 */
export function typeCommand(id: string, argv: readonly string[]): void {
  const message = { type: 'act', action: { type: 'command', id, argv }, isTyped: true } as const;
  sendAction(message);
  sendAction(message, session.beside);
}

/**
 * Drops, delays or duplicates a cluster bus packet that is in flight. `by` is the length of a delay in µs.
 */
export const tamperWithPacket = (message: number, how: 'drop' | 'delay' | 'duplicate', by: number): void =>
  actOnOpenRuns({ type: 'tamper', message, how, ...(how === 'delay' && { by: by as Duration }) });

/** Types a line, given as bytes, in a simulated terminal (t1 …). */
export const typeLine = (id: string, line: string): void => actOnOpenRuns({ type: 'type', id, line });
/** Saves the text in a terminal's editor. */
export const saveEditorText = (id: string, text: string): void => actOnOpenRuns({ type: 'save', id, text });
/** Presses Ctrl-C in a terminal. */
export const interrupt = (id: string): void => actOnOpenRuns({ type: 'interrupt', id });
/** Closes a terminal's window. */
export const hangup = (id: string): void => actOnOpenRuns({ type: 'hangup', id });

/** Runs `redis-cli --cluster` with these arguments, which may name nodes (n1). Its questions are answered with yes. */
export const runClusterCli = (argv: readonly string[]): void =>
  actOnOpenRuns({ type: 'operate', argv, answers: ['yes'] });

export const adjustWorkload = (change: { rate?: number; keys?: number; reads?: number }): void =>
  actOnOpenRuns({ type: 'workload', ...change });

/**
 * Sends a query to a run (see engine/insight) and resolves with the answer. Resolves with null if there is no
 * answer, or if the run has been closed.
 */
export async function query<Q extends Question>(stores: RunStores, question: Q): Promise<AnswerTo<Q> | null> {
  const openRun = stores === front ? session.front : session.beside;
  if (!openRun) return null;
  const answer = awaitAnswer(openRun.run);
  sendToRun({ type: 'look', question }, openRun);
  return (await answer) as AnswerTo<Q> | null;
}

/** Resolves with what the run has cost its clients so far, or with null if it has been closed. */
export async function fetchClientTotals(): Promise<ClientTotals | null> {
  if (!session.front) return null;
  const answer = awaitAnswer(session.front.run);
  sendToRun({ type: 'look', question: { kind: 'totals' } });
  return (await answer) as ClientTotals | null;
}

/**
 * Resolves with a run's config, seed, timeline and hash, for sharing. Resolves with null if no run is open.
 */
export function fetchRunRecord(stores: RunStores = front): Promise<RunRecord | null> {
  const openRun = stores === front ? session.front : session.beside;
  if (!openRun) return Promise.resolve(null);
  const answer = awaitAnswer(openRun.run);
  sendToRun({ type: 'hash' }, openRun);
  return answer as Promise<RunRecord | null>;
}
