// Shows the Redis commands that an offer would send, as lines of code. A long list is cut short and counted.
import { lineOf } from './carryOut';
import type { Offer } from '../../../story/offers/offer';
import { cliIn } from '../../../story/offers/typed';
import { useRunState } from '../../ui/runStores';

const mostLines = 3;

export function Lines({ of: { actions } }: { readonly of: Pick<Offer, 'actions'> }) {
  const cli = useRunState(({ run }) => cliIn(run?.config ?? null));
  const lines = actions.flatMap((action) => lineOf(action, cli) ?? []);
  const shown = lines.length > mostLines ? [...lines.slice(0, mostLines - 1), `… (${lines.length})`] : lines;
  if (lines.length === 0) return null;
  return (
    <code>
      {shown.map((line) => (
        <span key={line}>{line}</span>
      ))}
    </code>
  );
}
