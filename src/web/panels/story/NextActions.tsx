// The next suggestions, below the story, as soon as it has come to rest.
import { isLabScenario } from '../../../runs/share/scenarios';
import { topicAfter } from '../../../runs/share/topics';
import { stepsLeft } from '../../../story/offers/clicker';
import { nextGrowth } from '../../../story/offers/growth';
import { carryOut, takeStep } from '../act/carryOut';
import { offerText } from '../../../story/offers/offerText';
import { scriptOf, guideOf } from '../../../story/state/guide';
import { nextOffers } from '../../../story/offers/next';
import { isAboutLoad, isIn } from '../../../story/offers/offer';
import type { Offer, OfferContext } from '../../../story/offers/offer';
import { hasPool } from '../../../story/state/run';
import { isUndoing } from '../../../story/offers/scaling';
import { useOfferContext } from '../act/useOfferContext';
import { markCutChildren } from '../../ui/markCut';
import { useRunLive, useRunState } from '../../ui/runStores';
import { useIsOver, useIsServed } from '../../ui/served';
import { useWords } from '../../ui/words';
import { openScenario } from '../act/openScenario';
import { replay } from '../time/runs';
import type { Chapter } from '../../../story/chapters';
import { hasBegun, isAtRest } from '../../../story/chapters/ahead';
import type { Coming } from '../../../story/chapters/ahead';
import { FIRST_VALUE, keyMove, maySet, replicaRead, withKeyKill } from '../../../story/offers/keyOffers';
import type { KeyMove, ReplicaRead } from '../../../story/offers/keyOffers';
import { keyText } from '../../../story/key/text';
import { controls } from '../../store';
import { focusNextSteps, focusStage } from '../../ui/focus';

const isAct = ({ summary }: Chapter): boolean =>
  'by' in summary && summary.by === 'you' && ['action', 'cut', 'healed'].includes(summary.type);

function ReadButton({ of, read }: { readonly of: string; readonly read: ReplicaRead }) {
  const { key } = useWords();
  function send(): void {
    for (const argv of read.commands) controls.tryCommand(argv, read.node);
    focusStage();
  }
  return (
    <button type="button" className="soft key-read" onClick={send}>
      {key.offerRead(keyText(of), read.node, read.isLocal)}
    </button>
  );
}

function MoveButton({ of, move }: { readonly of: string; readonly move: KeyMove }) {
  const { key } = useWords();
  return (
    <button type="button" className="soft" onClick={() => takeStep([move.action], focusNextSteps)}>
      {key.offerMove(move.slot, keyText(of), move.to)}
    </button>
  );
}

/** A scenario has ended once all is served again after its first step. */
function NextTopic({ context }: { readonly context: OfferContext }) {
  const { topics } = useWords();
  const preset = useRunState(({ run }) => run?.preset ?? null);
  const notes = useRunState((state) => state.notes);
  const steps = isLabScenario(preset) ? undefined : guideOf(preset)?.steps.length;
  if (steps === undefined || context.blockers.length > 0) return null;
  if (stepsLeft(context, { preset, notes }) >= Math.max(1, steps)) return null;
  const { name, scenario } = topicAfter(preset);
  return (
    <button
      type="button"
      className="soft next-topic"
      onClick={() => {
        openScenario(scenario);
        focusStage();
      }}
    >
      {topics.next(topics.questions[name])}
    </button>
  );
}

/** Whether an action of the scenario's own script is still to come in this branch. */
function useIsScriptAhead(preset: string | null): boolean {
  const actions = useRunState(({ strip }) => strip.actions);
  const script = scriptOf(preset);
  const last = actions.findLast(({ at }) => script.has(at))?.at ?? 0;
  return useRunLive(({ at }) => at < last);
}

/** With a pool, the next change of load or members waits until the last one has shown its effect. */
function useIsDue({ config }: OfferContext): (offer: Offer) => boolean {
  const isSettling = useRunState((state) => state.isWaiting) && hasPool(config);
  return (offer) =>
    !isSettling ||
    (offer.kind === 'makeCluster' && offer.amount > 0) ||
    !(isAboutLoad(offer) || isIn('members', offer));
}

export function NextActions({
  chapters,
  coming,
}: {
  readonly chapters: readonly Chapter[];
  readonly coming: Coming;
}) {
  const { offers, chapters: texts } = useWords();
  const context = useOfferContext();
  const preset = useRunState(({ run }) => run?.preset ?? null);
  const view = useRunState((state) => state.keyView);
  const notes = useRunState((state) => state.notes);
  const isScripted = useIsScriptAhead(preset);
  const isOver = useIsOver();
  const isServed = useIsServed();
  const isWaiting = useRunState((state) => state.isWaiting && state.playing);
  const isDue = useIsDue(context);
  const isResting =
    (hasBegun(chapters) || hasPool(context.config) || context.blockers.length > 0) && isAtRest(coming);
  if (!isResting) return null;
  const again = !isWaiting && chapters.some(isAct) && (
    <button type="button" className="soft" onClick={replay}>
      {texts.replay}
    </button>
  );
  if (isOver) return <div className="next-acts">{again}</div>;
  const ranked = nextOffers(context, preset, isScripted);
  const own = guideOf(preset)?.ignoresFollowedKey ? ranked : withKeyKill(ranked, view, context, notes);
  const mayGrow =
    !isScripted && !isServed && !hasPool(context.config) && own.every(({ kind }) => kind === 'kill');
  const next = [...own, ...(mayGrow ? nextGrowth(context) : [])].filter(isDue);
  const unset = view && maySet(view, context, notes) ? view.key : null;
  const read = view && replicaRead(view, context);
  const move = view && keyMove(view, context);
  return (
    <div ref={markCutChildren} className="next-acts">
      {read && <ReadButton of={view.key} read={read} />}
      {unset !== null && <SetButton of={unset} />}
      {next.map((offer, index) => (
        <button
          key={`${offer.kind} ${offer.who}`}
          type="button"
          className={index === 0 && unset === null && !isUndoing(offer, context) ? 'primary' : 'soft'}
          onClick={() => carryOut(offer)}
        >
          {offerText(offer, context, offers)}
        </button>
      ))}
      {move && <MoveButton of={view.key} move={move} />}
      {!isScripted && !isWaiting && <NextTopic context={context} />}
      {again}
    </div>
  );
}

function SetButton({ of }: { readonly of: string }) {
  const { key } = useWords();
  return (
    <button
      type="button"
      className="primary key-set"
      onClick={() => {
        controls.tryCommand(['SET', of, FIRST_VALUE]);
        focusStage();
      }}
    >
      {key.offerSet(keyText(of), `"${FIRST_VALUE}"`)}
    </button>
  );
}
