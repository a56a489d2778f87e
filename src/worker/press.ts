// Applies the actions of one press to an open run, all of them or none, and answers the page.
import { keyCopies } from '../engine/index.ts';
import type { Action, Refusal } from '../engine/index.ts';
import type { CreateSimulation } from '../runs/timeline/index.ts';
import { shortValue } from './key/values.ts';
import { actionToRecord, applyUserAction, copyOfSimulation } from './openRun.ts';
import type { OpenRun } from './openRun.ts';
import type { FromWorker, Press, PressRefusal, ToWorker } from './protocol.ts';
import { commandToReadKey } from './readCommand.ts';
import { finishSeek, nowOf, runAtOnce } from './time/clock.ts';
import type { PlaybackClock } from './time/clockState.ts';
import { isFinalReply } from './time/pendingReplies.ts';
import { forgetStopsFrom } from './time/clickerStops.ts';
import { playUntilReply } from './time/playbackControls.ts';

type PressMessage = Extract<ToWorker, { type: 'act' }>;

/** How long a typed command waits for the reply to the one before it. It is a client's usual timeout. */
const MAX_TYPED_AHEAD_US = 1_000_000;

/** Builds the answer to a press that is not applied. */
export const refusalOf = ({ run, press }: PressMessage, error: PressRefusal): FromWorker => ({
  type: 'refused',
  run,
  error,
  ...(press !== undefined && { press }),
});

/** Returns a press's first action. A read of any type becomes the command for the key's type, on its master if that has it. */
function firstActionOf({ player }: OpenRun, { action, readsAnyType }: Press): Action {
  if (!readsAnyType || action.type !== 'command') return action;
  const [, key = ''] = action.argv;
  const copies = player.simulation.read(({ run }) => keyCopies(run, key)).filter(({ stored }) => stored);
  const copy = copies.find(({ claims }) => claims) ?? copies[0];
  return {
    ...action,
    argv: commandToReadKey(key, copy?.stored ? shortValue(copy.stored.value).type : undefined),
  };
}

/** Tries actions on a copy of the run, and returns the first refusal. */
function rehearse(side: OpenRun, actions: readonly Action[], create: CreateSimulation): Refusal {
  const copy = copyOfSimulation(side, create);
  for (const action of actions) {
    copy.runUntil(copy.now);
    const refusal = copy.act(action);
    if (refusal) return refusal;
  }
  return null;
}

/** Whether the run's latest command was sent a moment ago, and has no reply yet. */
function isAwaitingReply({ player }: OpenRun): boolean {
  if (player.simulation.now < player.end) return false; // a rewound run branches at the instant shown
  const since = player.simulation.now - MAX_TYPED_AHEAD_US;
  const { notes } = player.log;
  const latest = notes.findLast((note) => note.at < since || note.type === 'command' || isFinalReply(note));
  return latest?.type === 'command' && latest.at >= since;
}

/** Runs until the previous command has its reply. A redirect would otherwise let the next one overtake it. */
function finishPreviousCommand(clock: PlaybackClock, side: OpenRun): void {
  for (let stepUs = 1000; isAwaitingReply(side); stepUs *= 2) runAtOnce(clock, nowOf(clock) + stepUs);
}

/** Lets a paused run play until the replies that the user waits for have arrived. */
function awaitReplies(clock: PlaybackClock, actions: readonly Action[], { isTyped, lingers }: Press): void {
  clock.playback.steppedTo = 0;
  for (const action of actions) {
    if (isTyped && action.type === 'command') clock.pendingReplies.set(action.id, 0);
    if (isTyped) playUntilReply(clock, 1, lingers);
    if (action.type === 'type' || action.type === 'interrupt') playUntilReply(clock);
  }
}

export function handlePress(
  { post, create }: { readonly post: (message: FromWorker) => void; readonly create: CreateSimulation },
  clock: PlaybackClock,
  side: OpenRun,
  message: PressMessage,
): void {
  const { run, press, followedBy = [] } = message;
  const { simulation, log } = side.player;
  if (!side.served) finishSeek(clock);
  if (!side.served && message.isTyped) finishPreviousCommand(clock, side);
  const actions = [firstActionOf(side, message), ...followedBy];
  const foreseen = followedBy.length > 0 ? rehearse(side, actions, create) : null;
  if (foreseen) return post(refusalOf(message, foreseen));
  let note = 0;
  for (const [i, action] of actions.entries()) {
    if (side.served) {
      post({ type: 'forServers', run, action: actionToRecord(side, action), isLive: clock.playback.isLive });
      continue;
    }
    simulation.runUntil(simulation.now); // so that the next note is the action's
    note = log.now + 1;
    const refusal = applyUserAction(side, action, i > 0, message.resumes);
    if (refusal) return post(refusalOf(message, refusal));
  }
  forgetStopsFrom(clock.playback.clickerStops, simulation.now);
  if (!side.served) awaitReplies(clock, actions, message);
  if (press !== undefined)
    post({ type: 'acted', run, press, action: actions.at(-1) ?? message.action, note });
}
