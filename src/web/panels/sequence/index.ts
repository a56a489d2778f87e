// The sequence diagram is loaded when it is first shown.
import { part } from '../../ui/part';

export const Sequence = part(() => import('./SequenceView').then((parts) => parts.SequenceView));
export { ViewList, ViewSwitch } from './ViewSwitch';
