// Describes the run's latest job: a reshard, an atomic slot migration, or a replica that was given another
// master.
import { useMemo } from 'react';
import { useStore as useZustand } from 'zustand';
import type { GestureTexts } from '../../../../i18n/texts/stage/gestures.ts';
import { OPERATOR } from '../../../../i18n/formatting/wire.ts';
import { formatReply } from '../../../../runs/rediscli/index.ts';
import { hasLostLastReplica } from '../../../../offers/gestures/gestures.ts';
import { latestMigrationResult, migrationLines } from '../../../../offers/gestures/migrationResult.ts';
import type { AtomicMigrationResult } from '../../../../offers/gestures/migrationResult.ts';
import { serverNamed } from '../../../../offers/actions/offer.ts';
import type { OfferContext } from '../../../../offers/actions/offer.ts';
import {
  reshardPausedText,
  replicaMoveText,
  reshardCommands,
  reshardRemarks,
  reshardText,
} from '../../../../offers/gestures/progress.ts';
import { restOfJob } from '../../../../offers/gestures/restOfMove.ts';
import { controls, front, useStore } from '../../../store/index.ts';
import type { AnswerTo } from '../../../store/index.ts';
import { focusStage } from '../../../ui/keyboard/focus.ts';
import { useQuery } from '../../../ui/run/useQuery.ts';
import { useRunLive, useRunState, useRunStores } from '../../../ui/run/runStores.tsx';
import { useWords } from '../../../ui/words.tsx';
import { performAndFocus } from '../../act/performOffer.ts';
import { useOfferContext } from '../../act/useOfferContext.ts';
import { gestureResultStore } from '../../act/performGesture.ts';

/**
 * An operation that takes a while, with the texts that the page shows for it: a reshard, an atomic slot
 * migration, or giving a replica another master.
 */
export interface Job {
  /** An identifier that stays the same while the job runs. */
  readonly key: string;
  readonly state: 'running' | 'done' | 'stopped' | 'failed';
  /** The virtual time (µs) at which the job ended. Null while its title can still change. */
  readonly endedAt: number | null;
  readonly title: string;
  /** The title for a screen reader, if `title` changes too often to be announced. */
  readonly spokenTitle?: string;
  /** Plain sentences about why the job waits, why it ended, or what it left behind. */
  readonly remarks: readonly string[];
  /** The share that is done, from 0 to 1. Absent if the job has no progress bar. */
  readonly share?: number;
  /** A sentence that introduces the commands. */
  readonly commandsIntro?: string;
  /** The commands that were sent, followed by the error message if there was one. */
  readonly commands: readonly string[];
  readonly stop?: () => void;
  /** The label and handler of the button that completes an interrupted job. */
  readonly finish?: { readonly label: string; readonly run: () => void };
}

type Reshard = AnswerTo<{ readonly kind: 'reshard' }>;

const stopOperator = (): void => controls.kill(OPERATOR);
const presentTexts = (texts: readonly (string | false | null | undefined)[]): string[] =>
  texts.flatMap((text) => (text ? [text] : []));

function finishOf(reshard: Reshard, context: OfferContext, texts: GestureTexts): Job['finish'] {
  const rest = restOfJob(reshard, context);
  if (!rest) return undefined;
  return {
    label: rest.move ? texts.finish(rest.move.count, rest.move.to) : texts.finishRebalance,
    run: () => performAndFocus(rest.actions, focusStage),
  };
}

/**
 * Returns the `Job` for the latest move of slots by the operator (redis-cli --cluster), or null. In the
 * second run of a comparison, which takes no commands, it has no `stop` or `finish`.
 */
function useReshardJob(reshard: Reshard | null): Job | null {
  const texts = useWords().gestures;
  const context = useOfferContext();
  const playing = useStore((state) => state.playing);
  const isOwnRun = useRunStores() === front;
  if (!reshard) return null;
  const { n, state, endedAt, slots, total, error } = reshard;
  const isRunning = state === 'running';
  const { slot, lines } = reshardCommands(reshard, context, texts);
  const finish = isOwnRun && finishOf(reshard, context, texts);
  return {
    key: `reshard ${n}`,
    state,
    endedAt,
    title: reshardText(reshard, texts),
    remarks: presentTexts([
      isRunning && !playing && reshardPausedText(reshard, texts),
      ...reshardRemarks(reshard, context, texts),
    ]),
    commands: presentTexts([...lines, error]),
    ...(slot !== null && { commandsIntro: texts.byHand(slot) }),
    ...(isRunning && {
      spokenTitle: reshardText({ ...reshard, slots: 0, keys: 0 }, texts),
      share: total ? slots / total : 0,
    }),
    ...(isRunning && isOwnRun && { stop: stopOperator }),
    ...(finish && { finish }),
  };
}

function useMigrationJob(migrated: AtomicMigrationResult | null): Job | null {
  const texts = useWords().gestures;
  const context = useOfferContext();
  return (
    migrated && {
      key: `migration ${migrated.n}`,
      state: migrated.state,
      endedAt: migrated.endedAt,
      title: texts.ended[migrated.state](migrated.slots, migrated.keys),
      remarks: [],
      commands: migrationLines(migrated, context),
    }
  );
}

/**
 * Returns the replica that the user has dragged to another master. Null if there is none, or once another
 * action has followed.
 */
function useMovedReplica() {
  const isOwnRun = useRunStores() === front;
  const moved = useZustand(gestureResultStore, (state) => state.replica);
  const run = useRunState((state) => state.run?.number);
  const actions = useRunState(({ strip }) => strip.actions);
  const last = useRunLive(({ at }) =>
    actions.findLast((each) => each.at <= at && each.action.type !== 'workload'),
  );
  const isLatest = JSON.stringify(last?.action) === JSON.stringify(moved?.offer.actions.at(-1));
  return isOwnRun && moved && moved.run === run && isLatest ? moved : null;
}

function useReplicaJob(): Job | null {
  const texts = useWords().gestures;
  const context = useOfferContext();
  const playing = useStore((state) => state.playing);
  const moved = useMovedReplica();
  const last = useQuery(moved ? { kind: 'said', count: 1 } : null)?.lines[0];
  const node = moved && serverNamed(context, moved.offer.who);
  if (!moved || !node) return null;
  const { offer, line, former, undoing, at } = moved;
  const end = last && last.at >= at && (last.type === 'answered' || last.type === 'ended') ? last : null;
  const error = end?.type === 'answered' && end.reply.type === 'error' && formatReply(end.reply, end.argv);
  const hasFailed = Boolean(error) || (end?.type === 'ended' && !end.ok);
  const isUndone = end !== null && node.master !== offer.whom;
  const isRunning = !end || node.copying !== null;
  return {
    key: line,
    state: hasFailed ? 'failed' : isRunning ? 'running' : 'done',
    endedAt: null,
    title: replicaMoveText(node, offer.whom, end !== null, texts),
    remarks: presentTexts([
      !end && !playing && texts.paused,
      hasFailed && texts.commandFailed,
      former !== null && hasLostLastReplica(former, context) && texts.leavesBare(former),
      !isUndone && undoing && texts.undoing[undoing],
    ]),
    commands: presentTexts([line, error]),
    ...(node.copying !== null && {
      spokenTitle: texts.replica.sent(offer.who, offer.whom),
      share: node.copying,
    }),
    ...(!end && offer.kind === 'joinAsReplica' && { stop: stopOperator }),
  };
}

/** Returns the run's latest reshard, slot migration or move of a replica, or null if it has had none. */
export function useJob(): Job | null {
  const notes = useRunState((state) => state.notes);
  const hasRunOperator = useRunState(({ strip }) =>
    strip.actions.some(({ action }) => action.type === 'operate'),
  );
  const reshard = useQuery(hasRunOperator ? { kind: 'reshard', withFixes: true } : null);
  const migrated = useMemo(() => latestMigrationResult(notes), [notes]);
  const isReshardLatest = reshard && (reshard.state === 'running' || !migrated || migrated.n < reshard.n);
  const replicaJob = useReplicaJob();
  const reshardJob = useReshardJob(isReshardLatest ? reshard : null);
  const migrationJob = useMigrationJob(migrated);
  return replicaJob ?? reshardJob ?? migrationJob;
}
