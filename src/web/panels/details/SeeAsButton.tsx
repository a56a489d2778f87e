// The toggle button that makes the stage show what one process believes, instead of the true state.
import { controls } from '../../store/index.ts';
import { useRunState, useRunStores } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';

export function SeeAsButton({ name }: { readonly name: string }) {
  const stores = useRunStores();
  const { beliefs } = detailsTextsOf(useWords());
  const isOn = useRunState((state) => state.as === name);
  return (
    <button
      type="button"
      aria-pressed={isOn}
      onClick={() => controls.showBeliefsOf(isOn ? null : name, stores)}
    >
      {beliefs.see(name)}
    </button>
  );
}
