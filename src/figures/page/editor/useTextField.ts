// A hook that mounts the CodeMirror text field in an element. The field is uncontrolled, so another draft
// needs a new component.
import { useEffect, useEffectEvent, useRef } from 'react';
import type { RefObject } from 'react';
import { createTextField } from './codeMirror.ts';
import type { TextFieldOptions, EditorProblem, TextField } from './codeMirror.ts';

export function useTextField(
  host: RefObject<HTMLElement | null>,
  options: TextFieldOptions,
  problems: readonly EditorProblem[],
): RefObject<TextField | null> {
  const field = useRef<TextField | null>(null);
  const latest = useEffectEvent(() => options);
  useEffect(() => {
    const created =
      host.current &&
      createTextField(host.current, {
        ...latest(),
        world: () => latest().world(),
        onText: (text, edit) => latest().onText(text, edit),
        onTidied: () => latest().onTidied(),
        onCursor: (cursor) => latest().onCursor(cursor),
        onPaste: (text) => latest().onPaste(text),
      });
    field.current = created;
    return () => created?.destroy();
  }, [host]);
  useEffect(() => field.current?.underline(problems), [problems]);
  return field;
}
