// Sends a person's actions (kill, cut, commands …) and the page's queries to the run in the worker.
import { withBroadcastSettings } from '../../../offers/actions/broadcastSettings.ts';
import type { AnswerTo, Question } from '../../../engine/index.ts';
import type { Action, Duration } from '../../../engine/record.ts';
import type { ClientTotals } from '../../../engine/survey/view.ts';
import { versionOfWorld } from '../../../runs/scenarios/compared.ts';
import { isServer } from '../../../story/state/servers.ts';
import { translateAction } from '../../../offers/actions/translation.ts';
import type { ComparedCluster } from '../../../offers/actions/translation.ts';
import { awaitAnswer } from '../connection/pendingQueries.ts';
import type { RunRecord } from '../connection/pendingQueries.ts';
import { sendPress, unconfirmedActions } from './presses.ts';
import type { PressResult } from './presses.ts';
import { session, sendToRun } from '../connection/session.ts';
import { beside, front } from '../stores.ts';
import type { RunStores } from '../stores.ts';

/** Returns the version, servers and notes of a run, or null unless it is an open cluster. */
export function clusterIn(stores: RunStores): ComparedCluster | null {
  const { run, nodes, notes } = stores.state.getState();
  const opened = stores === front ? session.front : session.beside;
  if (!opened || run?.config.deployment !== 'cluster') return null;
  return { version: versionOfWorld(opened.opening), servers: nodes.filter(isServer), notes };
}

/**
 * Returns the actions of a run up to the instant that it shows, and those that are on their way to it.
 */
export function pastActions(stores: RunStores): Action[] {
  const now = stores.frames.current()?.at ?? 0;
  const shown = stores.state.getState().strip.actions.flatMap(({ at, action }) => (at <= now ? action : []));
  return [...shown, ...unconfirmedActions(stores)];
}

function actOn(
  stores: RunStores,
  requested: readonly Action[],
  later?: readonly Action[],
  resumes?: boolean,
): Promise<PressResult> {
  const group = stores.state.getState().run?.config.masterName ?? 'mymaster';
  const past = pastActions(stores);
  const [action, ...followedBy] = requested.flatMap((each, i) =>
    withBroadcastSettings(each, [...past, ...requested.slice(0, i)], group),
  );
  if (!action) throw new Error('a press needs an action');
  return sendPress(stores, { action, followedBy, later, ...(resumes && { resumes }) });
}

/**
 * Sends the actions of one press to the open run, and resolves with what came of them there. A compared run
 * gets them too, each translated to the commands of its own Redis version. For `later` and `resumes`, see `Press`.
 */
export function press(
  actions: readonly Action[],
  later?: readonly Action[],
  resumes?: boolean,
): Promise<PressResult> {
  const [first, second] = session.beside ? [clusterIn(front), clusterIn(beside)] : [];
  const translated = (from?: ComparedCluster | null, to?: ComparedCluster | null) =>
    from && to ? actions.map((action) => translateAction(action, from, to)) : actions;
  const result = actOn(front, translated(second, first), later, resumes);
  void actOn(beside, translated(first, second), undefined, resumes);
  return result;
}

/** Sends the actions of one press, if there are any. They are applied in one instant, or refused together. */
export function perform(...actions: readonly Action[]): void {
  if (actions.length > 0) void press(actions);
}

export const kill = (id: string): void => perform({ type: 'kill', id });
export const cut = (from: readonly string[], to: readonly string[]): void =>
  perform({ type: 'cut', from, to, oneWay: false });

/**
 * Sends a Redis command to a client (c1) or a node (n1). The arguments are byte strings, as `splitText` in
 * transcript/words.ts returns them.
 */
export const command = (id: string, argv: readonly string[]): void => perform({ type: 'command', id, argv });

/**
 * Sends a Redis command that was typed in the terminal. If the run is paused, time advances until the reply
 * has arrived.
 */
export function typeCommand(id: string, argv: readonly string[]): Promise<PressResult> {
  const typed = { action: { type: 'command', id, argv }, isTyped: true } as const;
  const result = sendPress(front, typed);
  void sendPress(beside, typed);
  return result;
}

/**
 * Drops, delays or duplicates a cluster bus packet that is in flight. `by` is the length of a delay in µs.
 */
export const tamperWithPacket = (message: number, how: 'drop' | 'delay' | 'duplicate', by: number): void =>
  perform({ type: 'tamper', message, how, ...(how === 'delay' && { by: by as Duration }) });

/** Types lines, given as bytes, in a simulated terminal (t1 …). */
export const typeLines = (id: string, ...lines: readonly string[]): void =>
  perform(...lines.map((line) => ({ type: 'type', id, line }) as const));
/** Saves the text in a terminal's editor. */
export const saveEditorText = (id: string, text: string): void => perform({ type: 'save', id, text });
/** Presses Ctrl-C in a terminal. */
export const interrupt = (id: string): void => perform({ type: 'interrupt', id });
/** Closes a terminal's window. */
export const hangup = (id: string): void => perform({ type: 'hangup', id });

/** Runs `redis-cli --cluster` with these arguments, which may name nodes (n1). Its questions are answered with yes. */
export const runClusterCli = (argv: readonly string[]): void =>
  perform({ type: 'operate', argv, answers: ['yes'] });

export const adjustWorkload = (change: { rate: number }): void => perform({ type: 'workload', ...change });

/**
 * Sends a query to a run (see engine/insight) and resolves with the answer. Resolves with null if there is no
 * answer, or if the run has been closed.
 */
export async function query<Q extends Question>(stores: RunStores, question: Q): Promise<AnswerTo<Q> | null> {
  const openRun = stores === front ? session.front : session.beside;
  if (!openRun) return null;
  const answer = awaitAnswer(openRun.run);
  sendToRun({ type: 'query', question }, openRun);
  return (await answer) as AnswerTo<Q> | null;
}

/** Resolves with what the run has cost its clients so far, or with null if it has been closed. */
export async function fetchClientTotals(): Promise<ClientTotals | null> {
  if (!session.front) return null;
  const answer = awaitAnswer(session.front.run);
  sendToRun({ type: 'query', question: { kind: 'totals' } });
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
