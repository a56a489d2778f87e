// The menu entries for a list of offers.
import { isDestructiveOffer, isPossible, offerId } from '../../../offers/actions/offer.ts';
import type { Offer } from '../../../offers/actions/offer.ts';
import { cliProgramName } from '../../../offers/actions/shellLines.ts';
import { offerText } from '../../../offers/warnings/offerText.ts';
import { MenuItem } from '../../ui/menu/Menu.tsx';
import { useWords } from '../../ui/words.tsx';
import { commandLineOfAction } from './performOffer.ts';
import { useOfferContext } from './useOfferContext.ts';

interface Props {
  /** The offers to list. While the pointer is on the menu, they may be older than `offers`. */
  readonly shown: readonly Offer[];
  /** The offers that apply now. An entry that is not among them is disabled in its place. */
  readonly offers: readonly Offer[];
  readonly onChoose: (offer: Offer) => void;
}

const MAX_PREVIEW_LINES = 3;

/**
 * Returns the lines to show below "Make it the master", whose words are the same for very different commands. If
 * there are many, it keeps those that choose and promote the replica. The entry's title has all.
 */
function previewOf(lines: readonly string[]): string {
  if (lines.length <= MAX_PREVIEW_LINES) return lines.join('\n');
  const main = lines.filter((line) => /FAILOVER|REPLICAOF|priority 1$/.test(line));
  return `${main.slice(0, MAX_PREVIEW_LINES).join('\n')} …`;
}

export function OfferItems({ shown, offers, onChoose }: Props) {
  const texts = useWords().offers;
  const context = useOfferContext();
  const cli = cliProgramName(context.config);
  const possible = new Map(offers.filter(isPossible).map((offer) => [offerId(offer), offer]));
  return shown.map((entry) => {
    const offer = possible.get(offerId(entry));
    const commands = offer?.actions.flatMap((action) => commandLineOfAction(action, cli) ?? []);
    return (
      <MenuItem
        key={offerId(entry)}
        className={offer && isDestructiveOffer(offer) ? 'danger' : undefined}
        data-offer={entry.kind}
        title={commands?.join('\n') || undefined}
        data-commands={entry.kind === 'promote' && commands ? previewOf(commands) : undefined}
        onChoose={offer ? () => onChoose(offer) : null}
      >
        {offer ? offerText(offer, context, texts) : texts.names[entry.kind](entry)}
      </MenuItem>
    );
  });
}
