// Shows an author's mistakes, with line and column. A mistake in the transcript replaces the figure, and a
// mistake in an attribute is a notice.
import { useMemo, useState } from 'react';
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import { figureMistakes } from '../../../scene/figureMistakes.ts';
import { Notice } from '../../../web/ui/notices/Notice.tsx';
import { useRunState } from '../../../web/ui/run/runStores.tsx';
import { useWords } from '../../../web/ui/words.tsx';

/** How many characters of a long line are shown on each side of the mistake. */
const CONTEXT_CHARS = 120;

function MarkedLine({ text, column }: { readonly text: string; readonly column: number }) {
  const [, word = '', after = ''] = /^(\S*)(.*)/s.exec(text.slice(column - 1, column + CONTEXT_CHARS)) ?? [];
  return (
    <pre className="code">
      {text.slice(Math.max(0, column - CONTEXT_CHARS), column - 1)}
      <mark>{word || ' '}</mark>
      {after}
    </pre>
  );
}

export function TranscriptMistakePage({ refusal }: { readonly refusal: ShareRefusal }) {
  const { embed, share, start } = useWords();
  const why =
    refusal.why === 'wrongLine'
      ? embed.mistake(refusal.line, refusal.column, refusal.expected)
      : refusal.why === 'unreadable'
        ? start.failed
        : share.why(refusal);
  return (
    <main className="wrong-transcript">
      <h1>{embed.wrongTranscript}</h1>
      <p role="alert">{why}</p>
      {refusal.why === 'wrongLine' && <MarkedLine text={refusal.text} column={refusal.column} />}
    </main>
  );
}

export function AttributeMistakeNotices({ search }: { readonly search: string }) {
  const { embed } = useWords();
  const config = useRunState(({ run }) => run?.config);
  const actions = useRunState(({ strip }) => strip.actions);
  const timeline = useRunState(({ opened }) => opened?.world.timeline);
  const marks = useRunState(({ opened }) => opened?.world.marks);
  const [closed, setClosed] = useState<readonly string[]>([]);
  const mistakes = useMemo(() => {
    const runActions = (actions.length > 0 ? actions : (timeline ?? [])).map(({ action }) => action);
    return config ? figureMistakes(new URLSearchParams(search), { config, actions: runActions, marks }) : [];
  }, [search, config, actions, timeline, marks]);
  return mistakes
    .map(({ field, line, column, message }) => embed.mistakeIn(field, line, column, message))
    .filter((text) => !closed.includes(text))
    .map((text) => <Notice key={text} text={text} onClose={() => setClosed([...closed, text])} />);
}
