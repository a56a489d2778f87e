// Defines the Korean word for a server that takes writes, in the current terminology. Both words end in a vowel, so
// they take the same particles.
// Boundary: read it when a text is read. A fixed text that holds it is a getter, which a spread would freeze.
import { currentTerminology } from '../terminology';

export const roleNoun = {
  get master(): string {
    return currentTerminology() === 'primary' ? '프라이머리' : '마스터';
  },
};
