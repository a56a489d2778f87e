// The one action that a slide suggests: the scene's first one, then the story's, each time that nothing more is to come.
import { keyPrompt, withKeyKill } from '../../../scene/key/offers';
import { nextOffers } from '../../../scene/offers/next';
import type { Offer } from '../../../scene/offers/offer';
import { promptIn } from '../../../scene/offers/prompt';
import { isAtRest } from '../../../scene/story/chapters/ahead';
import { beside, useLive, useStateOf, useStore } from '../../store';
import { useOfferContext } from '../act/useOfferContext';
import { useChapters, useComing } from '../story/useChapters';

/** A command needs time to arrive. Until then the same action would be suggested again. */
const ARRIVES_US = 100_000;
/** Some waits never end, such as a copy that fails again and again. */
const PATIENCE_US = 30_000_000;

/** `ahead`: the timeline goes on, by a script or after a rewind. `waiting`: the servers are still reacting to the last action. */
function usePhase(): 'ahead' | 'waiting' | 'over' {
  const { actions, marks } = useStore((state) => state.strip);
  const isOtherWaiting = useStateOf(beside, (state) => state.isWaiting);
  const isWaiting = useStore((state) => state.isWaiting || (state.comparing && isOtherWaiting));
  const actedAt = actions.at(-1)?.at ?? -Infinity;
  const last = marks.at(-1);
  const hasArrived =
    actions.at(-1)?.action.type === 'kill' || (last?.says === 'promoted' && last.at > actedAt);
  const knownUntil = Math.max(actedAt + (hasArrived ? 0 : ARRIVES_US), last?.at ?? 0);
  return useLive(({ at }) =>
    at < knownUntil ? 'ahead' : isWaiting && at < actedAt + PATIENCE_US ? 'waiting' : 'over',
  );
}

/** Right after a promotion: an instant at which the others have heard of it. An action before it would seem to cause their errors. */
export function useHeardAt(): number | null {
  const last = useStore(({ strip }) => strip.marks.at(-1));
  const heardAt = last?.says === 'promoted' ? last.at + ARRIVES_US : null;
  return useLive(({ at }) => (heardAt !== null && at < heardAt ? heardAt : null));
}

export function useNextOffer(): Offer | null {
  const context = useOfferContext();
  const notes = useStore((state) => state.notes);
  const preset = useStore(({ run }) => run?.preset ?? null);
  const view = useStore((state) => state.keyView);
  const coming = useComing(useChapters());
  const phase = usePhase();
  if (phase === 'ahead' || !coming) return null;
  const first = keyPrompt(view, context, notes) ?? promptIn(context, { notes, preset });
  if (first || phase === 'waiting' || !isAtRest(coming)) return first;
  const [next] = withKeyKill(nextOffers(context, preset), view, context, notes);
  // A command alone, such as the read of a key, begins no story. So the first action is still to come.
  return next ?? promptIn(context, { notes: notes.filter(({ type }) => type !== 'command'), preset });
}
