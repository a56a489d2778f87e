// Defines the English word for a server that takes writes, in the current terminology.
// Boundary: read it when a text is read. A fixed text that holds it is a getter, which a spread would freeze.
import { currentTerminology } from '../terminology';

const forms = {
  master: { master: 'master', masters: 'masters', Master: 'Master', Masters: 'Masters' },
  primary: { master: 'primary', masters: 'primaries', Master: 'Primary', Masters: 'Primaries' },
};

export const roleNoun = {
  get master(): string {
    return forms[currentTerminology()].master;
  },
  get masters(): string {
    return forms[currentTerminology()].masters;
  },
  get Master(): string {
    return forms[currentTerminology()].Master;
  },
  get Masters(): string {
    return forms[currentTerminology()].Masters;
  },
};
