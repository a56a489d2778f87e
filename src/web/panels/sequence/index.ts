// The sequence diagram is loaded when it is first shown.
import { lazyComponent } from '../../ui/lazyComponent';

export const Sequence = lazyComponent(() => import('./SequenceView').then((parts) => parts.SequenceView));
export { ViewSelect, ViewSwitch } from './ViewSwitch';
