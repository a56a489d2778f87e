// The command log in the Details tab: the commands that buttons have sent, their replies, and the live output
// of redis-cli --cluster.
// Boundary: queries the run for these lines, which engine/insight/said.ts makes.
import { useEffect, useRef } from 'react';
import type { SlotlessLabels } from '../../../i18n/index.ts';
import { stamp } from '../../../i18n/index.ts';
import { OPERATOR } from '../../../i18n/formatting/wire.ts';
import { controls } from '../../store/index.ts';
import type { SaidLine } from '../../store/index.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useWords } from '../../ui/words.tsx';
import {
  formatCommandLogLine,
  replySenderLabel,
  linesAboutServer,
  truncateLogLine,
} from './commandLogLines.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './commandForms.css?inline';

addStyles(styles);

type Texts = SlotlessLabels['said'];

const MAX_SHOWN_LOG_LINES = 200;
const LOG_POLL_INTERVAL_MS = 200;

/**
 * Keeps a log scrolled to its newest line, unless the user has scrolled up. Returns the ref and the scroll
 * handler for its element.
 */
function useScrollToNewest(lines: readonly SaidLine[]) {
  const logRef = useRef<HTMLDivElement>(null);
  const isAtBottom = useRef(true);
  const last = lines.at(-1)?.n;
  useEffect(() => {
    const { current } = logRef;
    if (current && isAtBottom.current) current.scrollTop = current.scrollHeight;
  }, [last, lines.length]);
  const onScroll = () => {
    const { current } = logRef;
    if (current) isAtBottom.current = current.scrollHeight - current.scrollTop - current.clientHeight < 24;
  };
  return { logRef, onScroll };
}

interface CommandLogLineProps {
  readonly line: SaidLine;
  readonly before: SaidLine | undefined;
  readonly texts: Texts;
}

function CommandLogLine({ line, before, texts }: CommandLogLineProps) {
  const shown = truncateLogLine(line);
  const answeredBy = replySenderLabel(line, before);
  return (
    <p data-line={line.type} data-ok={line.type === 'ended' ? line.ok : null}>
      {line.type === 'sent' && <time>{stamp(line.at)}</time>}
      {answeredBy !== null && <small>{texts.answeredBy(answeredBy)}</small>}
      <code>{formatCommandLogLine(shown, texts) || ' '}</code>
      {shown !== line && <small>{texts.shortened}</small>}
    </p>
  );
}

/**
 * Shows the command log, or only the lines that concern `server`. Renders nothing before the first command.
 */
export function CommandLog({ server = null }: { readonly server?: string | null }) {
  const { slotless } = useWords();
  const page = useQuery({ kind: 'said', count: MAX_SHOWN_LOG_LINES }, LOG_POLL_INTERVAL_MS);
  const lines = linesAboutServer(server, page?.lines ?? []);
  const { logRef, onScroll } = useScrollToNewest(lines);
  if (!page || lines.length === 0) return null;
  const texts = slotless.labels.said;
  return (
    <section className="said" aria-label={texts.title}>
      <header>
        <h3>{texts.title}</h3>
        {page.busy && (
          <button type="button" className="said-interrupt" onClick={() => controls.kill(OPERATOR)}>
            {texts.interrupt} <code>Ctrl-C</code>
          </button>
        )}
      </header>
      <div
        className="said-lines"
        role="log"
        aria-label={texts.title}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard scrolls what has the focus
        tabIndex={0}
        ref={logRef}
        onScroll={onScroll}
      >
        {page.all > MAX_SHOWN_LOG_LINES && <p className="muted">{texts.older}</p>}
        {lines.map((line, index) => (
          <CommandLogLine key={`${line.n} ${index}`} line={line} before={lines[index - 1]} texts={texts} />
        ))}
      </div>
    </section>
  );
}
