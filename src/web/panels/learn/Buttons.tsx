// The actions of a task that are no commands. A button that makes no sense now stays in its place, so that the focus does, too.
import { useMemo } from 'react';
import type { Action } from '../../../engine/record';
import { possible } from '../../../scene/offers/allowed';
import { controls } from '../../store';
import { useWords } from '../../ui/words';
import { useOfferContext } from '../act/useOfferContext';
import { buttonText } from './moveText';

interface Props {
  readonly actions: readonly Action[];
  readonly labels?: readonly string[];
  readonly isOff?: boolean;
  /** Gets the position of the action, which is then not carried out here. */
  readonly onPress?: (index: number) => void;
}

export function Buttons({ actions, labels, isOff = false, onPress }: Props) {
  const words = useWords();
  const context = useOfferContext();
  const allowed = useMemo(() => actions.map((action) => ({ action, node: null })), [actions]);
  const now = isOff ? [] : possible(allowed, context);
  return (
    <div className="lesson-acts">
      {allowed.map((one, i) => (
        <button
          key={JSON.stringify(one.action)}
          type="button"
          aria-disabled={!now.includes(one)}
          onClick={() => now.includes(one) && (onPress ? onPress(i) : controls.perform(one.action))}
        >
          {labels?.[i] ?? buttonText(words, one.action, context.nodes)}
        </button>
      ))}
    </div>
  );
}
