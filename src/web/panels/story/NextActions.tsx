// The next suggestions, below the story, as soon as it has come to rest.
import { carryOut } from '../act/carryOut';
import { offerText } from '../../../scene/offers/offerText';
import { nextOffers } from '../../../scene/offers/next';
import { useOfferContext } from '../act/useOfferContext';
import { useRunState } from '../../ui/runStores';
import { useWords } from '../../ui/words';
import { replay } from '../time/runs';
import type { Chapter } from '../../../scene/story/chapters';
import { hasBegun, isAtRest } from '../../../scene/story/chapters/ahead';
import type { Coming } from '../../../scene/story/chapters/ahead';

const isAct = ({ summary }: Chapter): boolean =>
  'by' in summary && summary.by === 'you' && ['action', 'cut', 'healed'].includes(summary.type);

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
  const isResting = (hasBegun(chapters) || context.blockers.length > 0) && isAtRest(coming);
  if (!isResting) return null;
  const next = nextOffers(context, preset);
  return (
    <div className="next-acts">
      {next.map((offer, index) => (
        <button
          key={`${offer.kind} ${offer.who}`}
          type="button"
          className={index === 0 ? 'primary' : 'soft'}
          onClick={() => carryOut(offer)}
        >
          {offerText(offer, context, offers)}
        </button>
      ))}
      {chapters.some(isAct) && (
        <button type="button" className="soft" onClick={replay}>
          {texts.replay}
        </button>
      )}
    </div>
  );
}
