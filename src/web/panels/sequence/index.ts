// The sequence diagram is loaded when it is first shown.
import { lazyComponent } from '../../ui/lazyComponent';

export const SequenceView = lazyComponent(() =>
  import('./SequenceView').then((module) => module.SequenceView),
);
export { ViewSelect, ViewSwitch } from './ViewSwitch';
