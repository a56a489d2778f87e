// The commands that buttons have sent, with their answers, and the output of redis-cli --cluster as it comes.
// Boundary: asks the run for these lines; engine/insight/said.ts makes them.
import { useEffect, useRef, useState } from 'react';
import type { SlotlessLabels } from '../../../i18n';
import { stamp } from '../../../i18n';
import { readable } from '../../../i18n/wire';
import { formatReply } from '../../../runs/rediscli';
import { echoed } from '../../../runs/rediscli/echo';
import { controls } from '../../store';
import type { SaidLine } from '../../store';
import { copy } from '../../ui/clipboard';
import { useLook } from '../../ui/look';
import { useRunStores } from '../../ui/runStores';
import { useWords } from '../../ui/words';

type Texts = SlotlessLabels['said'];

const SHOWN = 200;
const ALL = 1_000_000;
const LOOK_EVERY_MS = 200;
const COPIED_MS = 2000;

const OPERATOR = 'op';

/** The line as a terminal would show it. */
function textOf(line: SaidLine, { ended }: Texts): string {
  switch (line.type) {
    case 'sent':
      return line.to === OPERATOR
        ? `$ ${line.argv.join(' ')}`
        : `${line.to}> ${readable(line.argv.map(echoed).join(' '))}`;
    case 'answered':
      return formatReply(line.reply, line.argv);
    case 'printed':
      return line.text;
    case 'ended':
      return ended(line.ok);
  }
}

function CopyButton({ texts }: { readonly texts: Texts }) {
  const stores = useRunStores();
  const [copied, setCopied] = useState<boolean | null>(null);
  const press = async () => {
    const page = await controls.look(stores, { kind: 'said', count: ALL });
    setCopied(await copy((page?.lines ?? []).map((line) => textOf(line, texts)).join('\n')));
    setTimeout(() => setCopied(null), COPIED_MS);
  };
  return (
    <button type="button" className="said-copy" onClick={() => void press()}>
      <span aria-live="polite">{copied === null ? texts.copy : copied ? texts.copied : texts.notCopied}</span>
    </button>
  );
}

/** Keeps the newest line in sight, unless a person has scrolled up. */
function useNewest(lines: readonly SaidLine[]) {
  const frame = useRef<HTMLDivElement>(null);
  const follows = useRef(true);
  const last = lines.at(-1)?.n;
  useEffect(() => {
    const { current } = frame;
    if (current && follows.current) current.scrollTop = current.scrollHeight;
  }, [last, lines.length]);
  const onScroll = () => {
    const { current } = frame;
    if (current) follows.current = current.scrollHeight - current.scrollTop - current.clientHeight < 24;
  };
  return { frame, onScroll };
}

const none: readonly SaidLine[] = [];

/** Shows nothing before the first command. */
export function Said() {
  const { slotless } = useWords();
  const page = useLook({ kind: 'said', count: SHOWN }, LOOK_EVERY_MS);
  const lines = page?.lines ?? none;
  const { frame, onScroll } = useNewest(lines);
  if (!page || lines.length === 0) return null;
  const texts = slotless.labels.said;
  const hidden = page.all - lines.length;
  return (
    <section className="said" aria-label={texts.title}>
      <header>
        <h3>{texts.title}</h3>
        {page.busy && (
          <button type="button" className="said-copy" onClick={() => controls.kill(OPERATOR)}>
            {texts.interrupt} <code>Ctrl-C</code>
          </button>
        )}
        <CopyButton texts={texts} />
      </header>
      <div
        className="said-lines"
        role="log"
        aria-label={texts.title}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard scrolls what has the focus
        tabIndex={0}
        ref={frame}
        onScroll={onScroll}
      >
        {hidden > 0 && <p className="muted">{texts.older(hidden)}</p>}
        {lines.map((line, index) => (
          <p
            key={`${line.n} ${index}`}
            data-line={line.type}
            data-ok={line.type === 'ended' ? line.ok : null}
          >
            {line.type === 'sent' && <time>{stamp(line.at)}</time>}
            <code>{textOf(line, texts) || ' '}</code>
          </p>
        ))}
      </div>
    </section>
  );
}
