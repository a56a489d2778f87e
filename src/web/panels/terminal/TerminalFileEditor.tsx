// The text area that vi, vim and nano open in the terminal. Save is an action of the run, and Cancel sends
// Ctrl-C.
import { useEffect, useRef, useState } from 'react';
import { withPastedLines } from '../../../engine/pasting.ts';
import type { TerminalTexts } from '../../../i18n/index.ts';
import type { Screen } from '../../../runs/rediscli/index.ts';
import { toBytes, toText } from '../../../runs/transcript/bytes.ts';
import { controls } from '../../store/index.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { forgetPastedFile, forgetPastedFiles, pastedFileFor } from './pastedFiles.ts';

interface Props {
  readonly screen: Screen;
  readonly file: string;
  readonly text: string;
  readonly texts: TerminalTexts;
  readonly onClose: () => void;
}

/**
 * The unsaved text of each terminal window, which survives unmounting. `opening` identifies the run, file and
 * original text that it belongs to.
 */
const drafts = new Map<string, { readonly opening: string; readonly text: string }>();

function focusBox(box: HTMLTextAreaElement | null, isAtEnd: boolean): void {
  box?.focus();
  if (!box || !isAtEnd) return;
  box.setSelectionRange(box.value.length, box.value.length);
  box.scrollTop = box.scrollHeight;
}

export function TerminalFileEditor({ screen, file, text, texts, onClose }: Props) {
  const run = useRunState((state) => state.run?.number);
  const opening = JSON.stringify([run, file, text]);
  const draft = drafts.get(screen.name);
  const box = useRef<HTMLTextAreaElement>(null);
  const problem = /^".*" (not written: .*)/.exec(screen.lines.at(-1)?.text ?? '')?.[1];
  const [pasted] = useState(() => (problem === undefined ? pastedFileFor(screen) : undefined));
  const own = toText(text) ?? text;
  const offered = pasted && withPastedLines(file, own, pasted.lines);
  useEffect(() => focusBox(box.current, pasted !== undefined), [pasted]);
  const close = () => {
    drafts.delete(screen.name);
    onClose();
  };
  const save = () => {
    controls.saveEditorText(screen.name, toBytes(box.current?.value ?? ''));
    forgetPastedFile(screen.name, pasted);
    close();
  };
  const cancel = () => {
    controls.interrupt(screen.name);
    forgetPastedFiles(screen.name);
    close();
  };
  return (
    <>
      <textarea
        ref={box}
        id="terminal-editor"
        className="terminal-editor"
        defaultValue={draft?.opening === opening ? draft.text : (offered?.text ?? own)}
        aria-describedby="terminal-editor-status"
        onChange={({ target }) => drafts.set(screen.name, { opening, text: target.value })}
        autoCapitalize="off"
        autoCorrect="off"
        spellCheck={false}
      />
      <p className="terminal-file">
        <label htmlFor="terminal-editor">{toText(file) ?? file}</label>
        <button type="button" className="primary" onClick={save}>
          {texts.editor.save}
        </button>
        <button type="button" onClick={cancel}>
          {texts.editor.cancel}
        </button>
      </p>
      <p
        className="terminal-status"
        id="terminal-editor-status"
        role="status"
        data-quiet={problem === undefined}
      >
        {problem ?? (offered && texts.pasted(offered.replaced))}
      </p>
    </>
  );
}
