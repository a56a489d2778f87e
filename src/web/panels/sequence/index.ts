// Exports the sequence diagram as a lazy component.
import { lazyComponent } from '../../ui/loading/lazyComponent.tsx';

export const SequenceView = lazyComponent(() =>
  import('./SequenceView.tsx').then((module) => module.SequenceView),
);
