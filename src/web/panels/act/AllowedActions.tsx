// The buttons for the actions that the author of an embedded figure allows. The next action is shown beside
// its node, and a click on another node shows that node's actions.
import { useMemo } from 'react';
import type { Layout } from '../../../scene/diagram/layout.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import { actionText } from '../time/actionText.ts';
import { applicableAllowedActions, parseAllowedActions } from '../../../offers/available/allowedActions.ts';
import { BesideNode } from './BesideNode.tsx';
import { performOffer } from './performOffer.ts';
import { useOfferContext } from './useOfferContext.ts';

interface Props {
  readonly layout: Layout;
  /** The allowed actions, written as transcript lines. */
  readonly lines: readonly string[];
  readonly pressed: string | null;
}

export function AllowedActions({ layout, lines, pressed }: Props) {
  const config = useRunState((state) => state.run?.config);
  const nodes = useRunState((state) => state.nodes);
  const allowed = useMemo(
    () =>
      parseAllowedActions(
        lines,
        config?.servers.map(({ name }) => name),
        config && { nodes, deployment: config.deployment },
      ),
    [lines, config, nodes],
  );
  const words = useWords();
  const context = useOfferContext();
  const available = applicableAllowedActions(allowed, context).filter(({ action }) => action.type !== 'add'); // the "+" button does that
  const atPressed = available.filter(({ node }) => pressed !== null && node === pressed);
  // An action without a node cannot be reached by a click on one, so it is always shown.
  const shown =
    atPressed.length > 0 ? atPressed : available.filter(({ node }, i) => i === 0 || node === null);
  const place = shown[0]?.node ?? context.nodes[0]?.name;
  if (shown.length === 0 || place === undefined) return null;
  return (
    <BesideNode layout={layout} node={place} className="prompt">
      {shown.map(({ action }) => (
        <button
          key={JSON.stringify(action)}
          type="button"
          className={`primary${action.type === 'kill' || action.type === 'unplug' ? ' danger' : ''}`}
          onClick={() => performOffer({ actions: [action] })}
        >
          {actionText(words, action)}
        </button>
      ))}
    </BesideNode>
  );
}
