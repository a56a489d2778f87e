// Shows the offer of a saved run, when there is one or when there is something to save.
import { useState } from 'react';
import { useStore } from '../../store';
import { hasActed } from './acted';
import { Kept } from './Kept';
import { keptTexts } from './storage';

export function KeptRun() {
  const [wanted, setWanted] = useState(() => keptTexts().length > 0);
  const acted = useStore(hasActed);
  if (acted && !wanted) setWanted(true);
  return wanted && <Kept />;
}
