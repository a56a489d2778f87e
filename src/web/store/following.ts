// The followed key, and commands from the field on the stage. Boundary: following a key changes nothing in a run.
import { senderOf } from '../../story/key/sender';
import { readCommand } from '../../story/key/typed';
import { sendAction } from './acting';
import { send, session } from './session';
import type { Opened } from './session';
import { beside, front, useStore } from './stores';

/** Sends the read that still waits for its key's type, so that the next line does not overtake it. */
let sendRead: (() => void) | null = null;

/** Follows a key, given as bytes, in this run and in those that are opened later; null stops. */
export function followKey(key: string | null): void {
  sendRead?.();
  if (key === useStore.getState().followed) return;
  useStore.setState({ followed: key, isLessonKey: false });
  for (const opened of [session.front, session.beside]) send({ type: 'follow', key }, opened);
}

/** A run that has just been opened does not know the key yet. */
export function tellFollowed(opened: Opened | null): void {
  const { followed: key } = useStore.getState();
  if (key !== null) send({ type: 'follow', key }, opened);
}

/** A step of a lesson names its key, or none. Then only a key that a lesson chose is dropped. */
export function followForLesson(key: string | null): void {
  const { followed, isLessonKey } = useStore.getState();
  if (key === followed || (key === null && !isLessonKey)) return;
  followKey(key);
  useStore.setState({ isLessonKey: key !== null });
}

/** While the run is paused, time passes until the reply has come and a replica has had time to follow. */
export function tryCommand(argv: readonly string[], server?: string): void {
  sendRead?.();
  for (const [opened, { state, live }] of [
    [session.front, front],
    [session.beside, beside],
  ] as const) {
    const id = server ?? senderOf(state.getState(), live.getState().clients);
    sendAction({ type: 'act', action: { type: 'command', id, argv }, isTyped: true, lingers: true }, opened);
  }
}

/** Follows a key and reads it. The command depends on its type, which the next frame tells. */
export function readKey(key: string, onSent: (argv: readonly string[]) => void): void {
  followKey(key);
  const stop = useStore.subscribe(readIfKnown);
  function read(): void {
    sendRead = null;
    stop();
    const { followed, keyView } = useStore.getState();
    if (followed !== key) return;
    const copies = keyView?.key === key ? keyView.copies : [];
    const argv = readCommand(key, copies.find(({ value }) => value)?.value?.type);
    tryCommand(argv);
    onSent(argv);
  }
  function readIfKnown(): void {
    const { followed, keyView } = useStore.getState();
    if (followed !== key || (keyView?.among?.text ?? keyView?.key) === key) read();
  }
  sendRead = read;
  readIfKnown();
}

/** Marks the keys of a line that has not been sent, in both worlds. */
export function markDraft(draftKeys: readonly string[]): void {
  if (JSON.stringify(draftKeys) === JSON.stringify(useStore.getState().draftKeys)) return;
  for (const { state } of [front, beside]) state.setState({ draftKeys });
}
