// The text link in Present mode that restarts the dead server or heals the network once a scenario has ended.
import { repairAfterEnd } from '../../../story/offers/nextActions';
import { offerText } from '../../../story/offers/offerText';
import { useWords } from '../../ui/words';
import { useNextActionState } from '../act/useNextActionState';
import { useClickerPress } from './useClickerPress';
import { usePressHandler } from './usePressHandler';

export function RepairLink() {
  const { offers } = useWords();
  const state = useNextActionState();
  const hasEnded = useClickerPress({ mayAct: true, mayEnd: true }) === 'end';
  const press = usePressHandler();
  const repair = hasEnded ? repairAfterEnd(state) : null;
  if (!repair) return null;
  return (
    <button type="button" className="link present-repair" onClick={() => press(repair)}>
      {offerText(repair, state.context, offers)}
    </button>
  );
}
