// Follows one key through the run, and sends commands from the key field on the stage.
// Boundary: following a key changes nothing in a run.
import type { Action } from '../../../engine/record.ts';
import { fieldCommand } from '../../../story/commands/sender.ts';
import type { Press } from '../../../worker/protocol.ts';
import { perform, query } from './acting.ts';
import { sendPress } from './presses.ts';
import type { PressResult } from './presses.ts';
import { sendToRun, session } from '../connection/session.ts';
import type { OpenRunHandle } from '../connection/session.ts';
import { beside, front, useStore } from '../stores.ts';
import type { RunStores } from '../stores.ts';

/** The longest key that can be followed, since it has to fit into the page's URL. */
const MAX_FOLLOWED_KEY_BYTES = 3000;

/** How often a key to follow has been asked for. A late answer of the worker must not override a later choice. */
let choiceCount = 0;

/** Starts following a key, given as bytes, in this run and in runs opened later. Null stops following. */
export function followKey(key: string | null): void {
  choiceCount++;
  if (key !== null && key.length > MAX_FOLLOWED_KEY_BYTES) return followKey(null);
  if (key === useStore.getState().followed) return;
  useStore.setState({ followed: key, isLessonKey: false });
  for (const opened of [session.front, session.beside]) sendToRun({ type: 'follow', key }, opened);
}

/** Follows the first key of a command, if it has one. Only the worker knows which argument that is. */
export async function followKeyOfCommand(argv: readonly string[]): Promise<void> {
  const before = choiceCount;
  const [key] = (await query(front, { kind: 'command', argv }))?.keys ?? [];
  if (key === undefined || choiceCount !== before) return;
  followKey(key);
  choiceCount = before; // the answer for a later command is still to come
}

/** Sends the followed key to a run that has just been opened. */
export function sendFollowedKey(opened: OpenRunHandle | null): void {
  const { followed: key } = useStore.getState();
  if (key !== null) sendToRun({ type: 'follow', key }, opened);
}

/**
 * Follows the key that a lesson step names. With null, it stops following only if a lesson chose the current
 * key.
 */
export function followForLesson(key: string | null): void {
  const { followed, isLessonKey } = useStore.getState();
  if (key === followed || (key === null && !isLessonKey)) return;
  followKey(key);
  useStore.setState({ isLessonKey: key !== null });
}

function commandOfField(argv: readonly string[], { state, frames }: RunStores): Action {
  const run = state.getState();
  const isCluster = run.run?.config.deployment === 'cluster';
  return fieldCommand(argv, { ...run, isCluster }, frames.current()?.clients ?? []);
}

type Argv = readonly string[];

/**
 * Sends commands as the key field does, in one press, to `server` if it is given. If the run is paused, time
 * advances until the reply has arrived and a replica has had time to catch up.
 */
export function sendKeyFieldCommands(
  [first = [], ...others]: readonly Argv[],
  { server, ...options }: { readonly server?: string | undefined } & Pick<Press, 'readsAnyType'> = {},
): Promise<PressResult> {
  function sendTo(stores: RunStores): Promise<PressResult> {
    const actionOf = (argv: Argv): Action =>
      server ? { type: 'command', id: server, argv } : commandOfField(argv, stores);
    const followedBy = others.map(actionOf);
    return sendPress(stores, {
      action: actionOf(first),
      followedBy,
      isTyped: true,
      lingers: true,
      ...options,
    });
  }
  const result = sendTo(front);
  void sendTo(beside);
  return result;
}

/** Ends a blocked command or a transaction of the key field, with the action that `fieldWaits` names. */
export function cancelFieldWait(action: Action): void {
  if (action.type === 'command') void sendKeyFieldCommands([action.argv], { server: action.id });
  else perform(action);
}

/** Follows a key and reads its value, with the command for its type. */
export function readKey(key: string): Promise<PressResult> {
  followKey(key);
  return sendKeyFieldCommands([['GET', key]], { readsAnyType: true });
}

/** Highlights the keys of a command that is still being typed, in both compared runs. */
export function setDraftKeys(draftKeys: readonly string[]): void {
  if (JSON.stringify(draftKeys) === JSON.stringify(useStore.getState().draftKeys)) return;
  for (const { state } of [front, beside]) state.setState({ draftKeys });
}
