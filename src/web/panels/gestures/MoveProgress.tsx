// The progress box of a reshard, a moved replica or an atomic slot migration. It can also list the commands
// that were sent.
// The box stays until it is closed, or until the first action after the operation's end, not counting changes
// of traffic. An interrupted reshard reappears when it can be finished.
import { useEffect, useMemo, useState } from 'react';
import type { ReactNode } from 'react';
import { useStore as useZustand } from 'zustand';
import { formatReply } from '../../../runs/rediscli';
import type { Layout } from '../../../scene/diagram/layout';
import { hasLostLastReplica, reshardActionFor } from '../../../story/offers/gestures';
import { latestMigrationResult, migrationLines } from '../../../story/offers/migrationResult';
import type { AtomicMigrationResult } from '../../../story/offers/migrationResult';
import { serverNamed } from '../../../story/offers/offer';
import {
  reshardPausedText,
  replicaMoveText,
  reshardCommands,
  reshardRemarks,
  reshardText,
} from '../../../story/offers/progress';
import { isResumableMove, restOfMove, restOfRebalance } from '../../../story/offers/restOfMove';
import { controls, front, useStore } from '../../store';
import type { AnswerTo } from '../../store';
import { focusNextSteps, focusStage, isKeyboardFocus } from '../../ui/focus';
import { useQuery } from '../../ui/useQuery';
import { useRunLive, useRunState, useRunStores } from '../../ui/runStores';
import { useWords } from '../../ui/words';
import { performAndFocus } from '../act/performOffer';
import { useOfferContext } from '../act/useOfferContext';
import { gestureResultStore, setGestureResult } from '../act/performGesture';
import type { MovedReplica } from '../act/performGesture';
import { useProgressPlacement } from './useProgressPlacement';

const OPERATOR = 'op';

interface ProgressBoxProps {
  readonly layout: Layout;
  readonly text: string;
  /** The text that a screen reader announces. It changes less often than `text`. */
  readonly spoken: string;
  readonly notes: readonly (string | false | null)[];
  readonly commands: ReactNode;
  readonly onStop: (() => void) | null;
  readonly onClose: () => void;
  readonly children?: ReactNode;
}

/** Renders a command line that wraps only between words, never at the hyphen of an option. */
const WrappingCommand = ({ line }: { readonly line: string }) => (
  <code>{line.split(/(\s+)/).map((word, at) => (at % 2 === 0 ? <span key={at}>{word}</span> : word))}</code>
);

function ProgressBox({ layout, text, spoken, notes, commands, onStop, onClose, children }: ProgressBoxProps) {
  const { gestures: texts, labels } = useWords();
  const [announced, announce] = useState('');
  const [isOpen, open] = useState(false);
  const shownNotes = notes.filter((note) => typeof note === 'string');
  const announcement = [spoken, ...shownNotes].join(' ');
  const box = useProgressPlacement(layout, onStop && !layout.hasFooter ? '' : shownNotes.join());
  useEffect(() => {
    const timer = setTimeout(announce, 100, announcement); // a live region announces only changes
    return () => clearTimeout(timer);
  }, [announcement]);
  const press = () => {
    (onStop ?? onClose)();
    if (!isKeyboardFocus() || !focusNextSteps()) focusStage();
  };
  return (
    <section ref={box} className="progress" aria-label={texts.progress}>
      <header>
        <strong>{text}</strong>
        <button type="button" className="quiet" aria-expanded={isOpen} onClick={() => open(!isOpen)}>
          {texts.commands}
        </button>
        <button
          type="button"
          className="quiet"
          aria-label={onStop ? undefined : labels.page.close}
          onClick={press}
        >
          {onStop ? texts.stop : '✕'}
        </button>
      </header>
      {children}
      {shownNotes.map((note) => (
        <p key={note}>{note}</p>
      ))}
      {isOpen && (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard scrolls what has the focus
        <div className="progress-commands" role="group" aria-label={texts.commands} tabIndex={0}>
          {commands}
        </div>
      )}
      <span className="unseen" aria-live="polite">
        {announced}
      </span>
    </section>
  );
}

type ReshardAnswer = AnswerTo<{ readonly kind: 'reshard' }>;

interface ReshardProps {
  readonly layout: Layout;
  readonly reshard: ReshardAnswer;
  readonly isLatest: boolean;
  readonly isOwnRun: boolean;
}

function ReshardBox({ layout, reshard, isLatest, isOwnRun }: ReshardProps) {
  const texts = useWords().gestures;
  const context = useOfferContext();
  const playing = useStore((state) => state.playing);
  const [isClosed, close] = useState(false);
  const rest = isOwnRun && !isClosed ? restOfMove(reshard, context) : null;
  const finish = rest
    ? reshardActionFor(rest, context)
    : isOwnRun && !isClosed && restOfRebalance(reshard, context);
  const { state, slots, total } = reshard;
  const isRunning = state === 'running';
  if ((isClosed && !isRunning) || (!isLatest && !finish)) return null;
  const { slot, lines } = reshardCommands(reshard, context, texts);
  const commands = (
    <>
      {slot !== null && <p>{texts.byHand(slot)}</p>}
      {lines.map((line, at) => (
        <WrappingCommand key={at} line={line} />
      ))}
    </>
  );
  return (
    <ProgressBox
      layout={layout}
      text={reshardText(reshard, texts)}
      spoken={isRunning ? reshardText({ ...reshard, slots: 0, keys: 0 }, texts) : reshardText(reshard, texts)}
      notes={[
        isRunning && !playing && reshardPausedText(reshard, texts),
        ...reshardRemarks(reshard, context, texts),
      ]}
      commands={commands}
      onStop={isRunning ? () => controls.kill(OPERATOR) : null}
      onClose={() => close(true)}
    >
      {isRunning && <progress aria-label={texts.progress} value={slots} max={total ?? 1} />}
      {finish && (
        <button
          type="button"
          className="progress-finish"
          onClick={() => performAndFocus([finish], focusStage)}
        >
          {rest ? texts.finish(rest.count, rest.to) : texts.finishRebalance}
        </button>
      )}
    </ProgressBox>
  );
}

function AtomicMigrationBox({
  layout,
  migrated,
}: {
  readonly layout: Layout;
  readonly migrated: AtomicMigrationResult;
}) {
  const text = useWords().gestures.ended[migrated.state](migrated.slots, migrated.keys);
  const context = useOfferContext();
  const [isClosed, close] = useState(false);
  if (isClosed) return null;
  return (
    <ProgressBox
      layout={layout}
      text={text}
      spoken={text}
      notes={[]}
      commands={migrationLines(migrated, context).map((line) => (
        <WrappingCommand key={line} line={line} />
      ))}
      onStop={null}
      onClose={() => close(true)}
    />
  );
}

function ReplicaBox({ layout, moved }: { readonly layout: Layout; readonly moved: MovedReplica }) {
  const { gestures: texts, slotless } = useWords();
  const { offer, line, former, undoing, at } = moved;
  const context = useOfferContext();
  const node = serverNamed(context, offer.who);
  const playing = useStore((state) => state.playing);
  const last = useQuery({ kind: 'said', count: 1 })?.lines[0];
  const end = last && last.at >= at && (last.type === 'answered' || last.type === 'ended') ? last : null;
  if (!node) return null;
  const text = replicaMoveText(node, offer.whom, end !== null, texts);
  const isUndone = end !== null && node.master !== offer.whom;
  const error =
    end?.type === 'answered'
      ? end.reply.type === 'error' && formatReply(end.reply, end.argv)
      : end?.ok === false && slotless.labels.said.ended(false);
  return (
    <ProgressBox
      layout={layout}
      text={text}
      spoken={node.copying === null ? text : texts.replica.sent(offer.who, offer.whom)}
      notes={[
        !end && !playing && texts.paused,
        error,
        former !== null && hasLostLastReplica(former, context) && texts.leavesBare(former),
        !isUndone && undoing && texts.undoing[undoing],
      ]}
      commands={<WrappingCommand line={line} />}
      onStop={!end && offer.kind === 'joinAsReplica' ? () => controls.kill(OPERATOR) : null}
      onClose={() => setGestureResult()}
    />
  );
}

/**
 * Shows the progress box of the latest move of slots or of a replica, if any. A compared run takes no
 * commands, so it shows only how a move has ended.
 */
export function MoveProgress({ layout }: { readonly layout: Layout }) {
  const isOwnRun = useRunStores() === front;
  const presenting = useStore((state) => state.presenting);
  const replica = useZustand(gestureResultStore, (state) => state.replica);
  const run = useRunState((state) => state.run?.number);
  const actions = useRunState(({ strip }) => strip.actions);
  const notes = useRunState((state) => state.notes);
  // The Traffic slider leaves the box open, or the picture would change its size during a drag.
  const last = useRunLive(({ at }) =>
    actions.findLast((each) => each.at <= at && each.action.type !== 'workload'),
  );
  const hasRunOperator = actions.some(({ action }) => action.type === 'operate');
  const reshard = useQuery(hasRunOperator ? { kind: 'reshard', withFixes: true } : null);
  const migrated = useMemo(() => latestMigrationResult(notes), [notes]);
  const isLast = (moved: MovedReplica): boolean =>
    moved.run === run && JSON.stringify(last?.action) === JSON.stringify(moved.offer.actions.at(-1));
  const isLatest = ({ endedAt }: ReshardAnswer | AtomicMigrationResult): boolean =>
    endedAt === null ? isOwnRun : !last || last.at <= endedAt;
  if (presenting) return null;
  if (isOwnRun && replica && isLast(replica))
    return <ReplicaBox key={replica.line} layout={layout} moved={replica} />;
  const awaitsFinish = reshard && isResumableMove(reshard) && (!migrated || migrated.n < reshard.n);
  if (reshard && (isLatest(reshard) || awaitsFinish))
    return (
      <ReshardBox
        key={`${run} ${reshard.n}`}
        layout={layout}
        reshard={reshard}
        isLatest={isLatest(reshard)}
        isOwnRun={isOwnRun}
      />
    );
  if (!migrated || !isLatest(migrated)) return null;
  return <AtomicMigrationBox key={`${run} ${migrated.n}`} layout={layout} migrated={migrated} />;
}
