// Follows one key through the run, and sends commands from the key field on the stage.
// Boundary: following a key changes nothing in a run.
import { chooseFieldSender, chooseSentinelFor, chooseServerFor } from '../../story/key/sender';
import { commandToReadKey } from '../../story/key/fieldInput';
import { sendAction } from './acting';
import { sendToRun, session } from './session';
import type { OpenRunHandle } from './session';
import { beside, front, useStore } from './stores';

/**
 * A function that sends the read for which `readKey` still awaits the key's type, so that the next command
 * does not overtake it. Null if no read is waiting.
 */
let flushPendingRead: (() => void) | null = null;

/** Starts following a key, given as bytes, in this run and in runs opened later. Null stops following. */
export function followKey(key: string | null): void {
  flushPendingRead?.();
  if (key === useStore.getState().followed) return;
  useStore.setState({ followed: key, isLessonKey: false });
  for (const opened of [session.front, session.beside]) sendToRun({ type: 'follow', key }, opened);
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

/**
 * Sends a command from the key field to `server`, or else through the client that `chooseFieldSender` picks.
 * A SENTINEL command goes to a sentinel, and one such as CONFIG to a fixed node. If the run is paused, time
 * advances until the reply has arrived and a replica has had time to catch up.
 */
export function sendKeyFieldCommand(argv: readonly string[], server?: string): void {
  flushPendingRead?.();
  for (const [opened, { state, live }] of [
    [session.front, front],
    [session.beside, beside],
  ] as const) {
    const id =
      server ??
      chooseSentinelFor(argv, state.getState()) ??
      chooseServerFor(argv, state.getState(), state.getState().run?.config.deployment === 'cluster') ??
      chooseFieldSender(state.getState(), live.getState().clients);
    sendAction({ type: 'act', action: { type: 'command', id, argv }, isTyped: true, lingers: true }, opened);
  }
}

/**
 * Follows a key and reads its value. The read command depends on the key's type, so it may wait for the next
 * frame. `onSent` gets the command that was sent.
 */
export function readKey(key: string, onSent: (argv: readonly string[]) => void): void {
  followKey(key);
  const stop = useStore.subscribe(readIfKnown);
  function read(): void {
    flushPendingRead = null;
    stop();
    const { followed, keyView } = useStore.getState();
    if (followed !== key) return;
    const copies = keyView?.key === key ? keyView.copies : [];
    const argv = commandToReadKey(key, copies.find(({ value }) => value)?.value?.type);
    sendKeyFieldCommand(argv);
    onSent(argv);
  }
  function readIfKnown(): void {
    const { followed, keyView } = useStore.getState();
    if (followed !== key || (keyView?.among?.text ?? keyView?.key) === key) read();
  }
  flushPendingRead = read;
  readIfKnown();
}

/** Highlights the keys of a command that is still being typed, in both compared runs. */
export function setDraftKeys(draftKeys: readonly string[]): void {
  if (JSON.stringify(draftKeys) === JSON.stringify(useStore.getState().draftKeys)) return;
  for (const { state } of [front, beside]) state.setState({ draftKeys });
}
