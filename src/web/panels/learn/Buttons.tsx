// The actions of a task that are no commands. A button that makes no sense now stays in its place, so that the focus does, too.
import { useMemo } from 'react';
import type { Action } from '../../../engine/record';
import { possible } from '../../../scene/offers/allowed';
import { controls } from '../../store';
import { useWords } from '../../ui/words';
import { useOfferContext } from '../act/useOfferContext';
import { buttonText } from './moveText';

export function Buttons({ actions }: { readonly actions: readonly Action[] }) {
  const words = useWords();
  const context = useOfferContext();
  const allowed = useMemo(() => actions.map((action) => ({ action, node: null })), [actions]);
  const now = possible(allowed, context);
  return (
    <div className="lesson-buttons" data-many={actions.length > 2}>
      {allowed.map((one) => (
        <button
          key={JSON.stringify(one.action)}
          type="button"
          aria-disabled={!now.includes(one)}
          onClick={() => now.includes(one) && controls.perform(one.action)}
        >
          {buttonText(words, one.action, context.nodes)}
        </button>
      ))}
    </div>
  );
}
