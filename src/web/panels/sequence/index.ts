// Exports the sequence diagram as a lazy component, and the controls that choose a view.
import { lazyComponent } from '../../ui/loading/lazyComponent.tsx';

export const SequenceView = lazyComponent(() =>
  import('./SequenceView.tsx').then((module) => module.SequenceView),
);
export { ViewSelect, ViewSwitch } from './ViewSwitch.tsx';
