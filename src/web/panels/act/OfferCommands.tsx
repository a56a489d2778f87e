// Shows the Redis commands that an offer would send, as lines of code. A long list is cut short and counted.
import { commandLineOfAction } from './performOffer.ts';
import type { Offer } from '../../../offers/actions/offer.ts';
import { cliProgramName } from '../../../offers/actions/shellLines.ts';
import { useRunState } from '../../ui/run/runStores.tsx';

const MAX_COMMAND_LINES = 3;

export function OfferCommands({ of: { actions } }: { readonly of: Pick<Offer, 'actions'> }) {
  const cli = useRunState(({ run }) => cliProgramName(run?.config ?? null));
  const lines = actions.flatMap((action) => commandLineOfAction(action, cli) ?? []);
  const shown =
    lines.length > MAX_COMMAND_LINES
      ? [...lines.slice(0, MAX_COMMAND_LINES - 1), `… (${lines.length})`]
      : lines;
  if (lines.length === 0) return null;
  return (
    <code>
      {shown.map((line) => (
        <span key={line}>{line}</span>
      ))}
    </code>
  );
}
