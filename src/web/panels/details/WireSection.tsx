// The section of the Details panel that lists the messages in flight. Each one can be expanded.
import { useState } from 'react';
import type { SeenMessage } from '../../store/index.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useWords } from '../../ui/words.tsx';
import { MessageFields, TamperControls } from './MessageContents.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';

const MAX_LISTED_MESSAGES = 30;

interface RowProps {
  readonly message: SeenMessage;
  readonly now: number;
  readonly isOpen: boolean;
  readonly toggle: () => void;
}

function MessageRow({ message, now, isOpen, toggle }: RowProps) {
  const words = useWords();
  const { wire: texts } = detailsTextsOf(words);
  const { from, to, what, arrivesAt } = message;
  return (
    <li>
      <button type="button" className="folds" aria-expanded={isOpen} onClick={toggle}>
        <strong>{what}</strong> {from} → {to}{' '}
        <span className="muted">{texts.arrives(words.length(Math.max(0, arrivesAt - now)))}</span>
      </button>
      {isOpen && (
        <>
          <TamperControls message={message} />
          <MessageFields message={message} />
        </>
      )}
    </li>
  );
}

/**
 * Lists the messages in flight. `of` is empty for all processes, or names one process or both ends of a link.
 */
export function WireSection({ of }: { readonly of: readonly string[] }) {
  const words = useWords();
  const { wire: texts } = detailsTextsOf(words);
  const [expanded, setExpanded] = useState<number | null>(null);
  const wire = useQuery({ kind: 'wire', of, count: MAX_LISTED_MESSAGES });
  if (!wire) return null;
  const { messages, all, at } = wire;
  const hasExpandedArrived = expanded !== null && !messages.some(({ number }) => number === expanded);
  return (
    <>
      <p className="muted" role="status">
        {hasExpandedArrived ? texts.arrived : all === 0 ? texts.none : texts.hint(words.number(all))}
      </p>
      <ul className="details-wire">
        {messages.map((message) => (
          <MessageRow
            key={message.number}
            message={message}
            now={at}
            isOpen={message.number === expanded}
            toggle={() => setExpanded(message.number === expanded ? null : message.number)}
          />
        ))}
      </ul>
    </>
  );
}
