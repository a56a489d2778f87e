// The editor's main area for one draft: the text field on the left, and on the right a preview of the figure
// at the cursor's line.
import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import type { Mark, Mistake } from '../../../runs/transcript/index.ts';
import { FigureMaker } from '../maker/FigureMaker.tsx';
import { serverNamesOf, withOptionsChange } from '../maker/options.ts';
import { useRetry } from '../../../web/ui/loading/ErrorFallback.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import type { Cursor, EditorProblem } from './codeMirror.ts';
import { instantOfLine, lineOfMark } from './compile.ts';
import type { CompiledTranscript } from './compile.ts';
import type { Draft } from './draft.ts';
import type { EditKind, SavedDraft } from './draftStorage.ts';
import { exampleLineRewriter } from './exampleTerms.ts';
import { LineHelp } from './LineHelp.tsx';
import { explainMistake, slotsWithoutMaster } from './mistakes.ts';
import { SITE_URL, useEditorTexts } from './editorContext.ts';
import { createRenameFollower, withoutRemovedNames } from './renaming.ts';
import { useCompiled } from './useCompiled.ts';
import type { ChangeDraft } from './useDraft.ts';
import { useExampleOptions } from './useExampleOptions.ts';
import { useTextField } from './useTextField.ts';

interface Props {
  readonly draft: SavedDraft;
  readonly onDraft: ChangeDraft;
  readonly onTidied: () => void;
  /** Offers pasted text to the page. Returns true if the page opens it as another draft. */
  readonly onPaste: (text: string) => boolean;
}

/** Returns what to underline and list: the text's mistake, or else the warnings of its last good run. */
function useProblems(lastGood: CompiledTranscript | null, mistake: Mistake | null): readonly EditorProblem[] {
  const texts = useEditorTexts();
  const { hint: describe } = useWords().share.transcript;
  return useMemo(() => {
    if (mistake) return [{ ...mistake, severity: 'error', message: explainMistake(mistake.message, texts) }];
    if (!lastGood) return [];
    const unownedSlots = slotsWithoutMaster(lastGood.run);
    const line = lastGood.script.lines.find(({ statement }) => statement)?.number ?? 1;
    return [
      ...(unownedSlots > 0 ? [{ line, column: 1, message: texts.mistakes.gap(unownedSlots) }] : []),
      ...lastGood.hints.map((hint) => ({ ...hint, message: describe(hint) })),
    ].map((warning) => ({ ...warning, severity: 'warning' }));
  }, [mistake, lastGood, describe, texts]);
}

/**
 * Tracks the cursor and the instant that the preview shows. That is the instant of the cursor's line, unless
 * the user has chosen another since the cursor last moved.
 */
function usePreviewInstant(lastGood: CompiledTranscript | null, text: string) {
  const [{ cursor, chosenAt }, setPosition] = useState<{ cursor: Cursor | null; chosenAt: number | null }>({
    cursor: null,
    chosenAt: null,
  });
  // A text that has not run yet has no instants for its lines, so the preview stays where it was.
  const [last, setLast] = useState<number | null>(null);
  const at =
    chosenAt ?? (cursor && lastGood?.transcript === text ? instantOfLine(lastGood, cursor.line) : last);
  if (at !== last) setLast(at);
  return {
    at,
    cursor,
    onCursor: (moved: Cursor) => setPosition({ cursor: moved, chosenAt: null }),
    setInstant: (instant: number) => setPosition({ cursor, chosenAt: instant }),
  };
}

/**
 * Returns the draft with another text. `isUnrelated` means that the text was replaced before it had
 * run. Renames cannot be followed then, so vanished names are removed from the options.
 */
const withText = (old: Draft, text: string, isUnrelated: boolean): Draft => ({
  text,
  options: isUnrelated ? withoutRemovedNames(old.options, old.text, text) : old.options,
});

/** Returns the servers and the deployment of the last good run, for the text field. */
const worldOf = (lastGood: CompiledTranscript | null) => ({
  servers: lastGood ? serverNamesOf(lastGood.run) : [],
  deployment: lastGood?.run.config.deployment,
});

/** Calls `goTo` once, after the first run, with the line where the figure ends. */
function useInitialCursor(
  lastGood: CompiledTranscript | null,
  { options }: Draft,
  goTo: (line: number) => unknown,
): void {
  const placeCursor = useEffectEvent(() => {
    const { until } = options;
    const line = lastGood && (until === undefined ? Infinity : lineOfMark(lastGood, until));
    if (line) goTo(line);
  });
  const hasRun = lastGood !== null;
  useEffect(() => {
    if (hasRun) placeCursor();
  }, [hasRun]);
}

export function Workspace({ draft, onDraft, onPaste, onTidied }: Props) {
  const texts = useEditorTexts();
  const { attempt, failure } = useRetry();
  const [followRenames] = useState(createRenameFollower);
  const { text, lastGood, mistake } = useCompiled(draft, attempt, (before, after) =>
    onDraft((old) => ({ options: followRenames(old.options, before, after) }), 'followed'),
  );
  const { at, cursor, onCursor, setInstant } = usePreviewInstant(lastGood, draft.text);
  const problems = useProblems(lastGood, mistake);
  const host = useRef<HTMLDivElement>(null);
  const exampleOptions = useExampleOptions(draft);
  const onText = (typed: string, edit: EditKind) =>
    onDraft((old) => {
      const options = exampleOptions.afterEdit(old, typed, edit);
      return withText({ ...old, options }, typed, !lastGood && edit !== 'edited');
    }, edit);
  const handlers = { onText, onPaste, onTidied, onCursor, world: () => worldOf(lastGood) };
  const field = useTextField(host, { text: draft.text, texts, ...handlers }, problems);

  useInitialCursor(lastGood, draft, (line) => !cursor && field.current?.goTo(line));

  function seek(instant: number, mark?: Mark): void {
    const line = lastGood && !mistake && lineOfMark(lastGood, mark?.name);
    if (line) field.current?.goTo(line);
    else setInstant(instant);
  }
  function showProblem({ line, column }: EditorProblem): void {
    field.current?.goTo(line, column);
    field.current?.focus();
  }

  return (
    <main className="workspace">
      <div className="transcript">
        <div ref={host} className="text-field" />
        {failure}
        <LineHelp
          hasMarks={/^\s*mark\s/m.test(draft.text)}
          cursor={cursor}
          problems={problems}
          onProblem={showProblem}
        />
      </div>
      {!lastGood && <p className="no-figure muted">{mistake ? texts.noFigure : texts.starting}</p>}
      {lastGood && (
        <FigureMaker
          source={lastGood}
          options={draft.options}
          at={at}
          isPending={text !== draft.text}
          outdated={mistake && texts.outdated(mistake.line)}
          site={SITE_URL}
          onChange={(change) => {
            exampleOptions.adopt(change);
            onDraft((old) => ({ options: withOptionsChange(old.options, change) }), 'edited');
            if ('terms' in change) field.current?.rewriteLines(exampleLineRewriter(change['terms']));
          }}
          onSeek={seek}
        />
      )}
    </main>
  );
}
