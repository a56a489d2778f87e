// The details of a message that was selected on the stage: a sentence about it, and when it arrives. Its
// fields and the ways to tamper with it are in collapsed sections.
import { useState } from 'react';
import { stamp } from '../../../i18n/index.ts';
import { controls } from '../../store/index.ts';
import type { SeenMessage } from '../../store/index.ts';
import { linkName, messageName } from '../../../story/state/selectionNames.ts';
import { readable } from '../../../i18n/formatting/wire.ts';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import { FoldableSection } from '../../ui/controls/FoldableSection.tsx';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useRunLive } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import { MessageFields, TamperControls } from './MessageContents.tsx';

const MAX_QUERIED_MESSAGES = 200;

interface Props {
  readonly from: string;
  readonly to: string;
  readonly arrivesAt: number;
  /** The message's index among those that arrive at the same instant. */
  readonly rank?: number;
}

interface MessageSnapshot {
  readonly message: SeenMessage;
  readonly at: number;
}

/**
 * Finds the selected message among those in flight. Once it is no longer there, its last known state is
 * returned, and `lastAt` is the instant at which it was last seen.
 */
function useSelectedMessage({ from, to, arrivesAt, rank = 0 }: Props) {
  const wire = useQuery({ kind: 'wire', of: [from, to], count: MAX_QUERIED_MESSAGES });
  const [snapshot, setSnapshot] = useState<MessageSnapshot | null>(null);
  const found = wire?.messages.filter((each) => each.from === from && each.arrivesAt === arrivesAt)[rank];
  if (wire && found && wire.at !== snapshot?.at) setSnapshot({ message: found, at: wire.at });
  return {
    message: found ?? snapshot?.message ?? null,
    isThere: found !== undefined,
    at: wire?.at,
    lastAt: snapshot?.at,
  };
}

/** Returns the node or command that a message is about, or '' if its fields name none. */
const messageSubject = ({ says }: SeenMessage): string =>
  readable(says.find(([name]) => ['about', 'owner', 'command'].includes(name))?.[1] ?? '');

export function MessageDetails(props: Props) {
  const { from, to, arrivesAt } = props;
  const words = useWords();
  const { says, raw, change, wire: texts, link: linkTexts } = detailsTextsOf(words);
  const { message, isThere, at, lastAt } = useSelectedMessage(props);
  const now = useRunLive((live) => live.at);
  const isNotSentYet = now < (lastAt ?? arrivesAt); // otherwise it has arrived or was dropped
  const arrivalText = isThere
    ? texts.arrives(words.length(Math.max(0, arrivesAt - (at ?? now))))
    : isNotSentYet
      ? texts.notYet(stamp(arrivesAt))
      : texts.there(stamp(arrivesAt));
  const suspects = message?.gossip.flatMap(({ about, flags }) => (flags.includes('fail') ? about : [])) ?? [];
  const seekBeforeArrival = () => {
    controls.pause();
    controls.seek(arrivesAt - 1);
  };
  return (
    <>
      <h2>{message ? says.message({ ...message, about: messageSubject(message) }) : `${from} → ${to}`}</h2>
      {suspects.length > 0 && <p>{texts.suspects(suspects)}</p>}
      <p className="muted" role="status">
        {arrivalText}
      </p>
      <div className="details-actions">
        <button type="button" onClick={() => controls.select(linkName(from, to))}>
          {linkTexts.open(from, to)}
        </button>
        {!isThere && now >= arrivesAt && (
          <button type="button" onClick={seekBeforeArrival}>
            {texts.back}
          </button>
        )}
      </div>
      {message && (
        <div>
          <FoldableSection id="message fields" name={raw}>
            {() => <MessageFields message={message} />}
          </FoldableSection>
          {isThere && (
            <FoldableSection id="message change" name={change}>
              {() => (
                <TamperControls
                  message={message}
                  onDelay={(later) => controls.select(messageName({ from, to, arrivesAt: later }))}
                />
              )}
            </FoldableSection>
          )}
        </div>
      )}
    </>
  );
}
