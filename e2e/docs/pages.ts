// The pages of the manual that have generated regions, and what goes into each.
import { reading } from '../../src/i18n/en/reading';
import { actions } from './actions';
import { directives } from './directives';
import { table } from './markdown';
import type { Regions } from './markdown';
import { notes } from './notes';
import { scenarios } from './scenarios';
import { settings } from './settings';

const keys = reading.keys.map(([key, does]) => [`\`${key}\``, does]);
const differences = reading.fidelity.differ.each.map(({ why }) => `- ${why}`);

export const pages: Readonly<Record<string, Regions>> = {
  'docs/actions.md': actions,
  'docs/guide.md': { keys: table(['key', 'what it does'], keys) },
  'docs/notes.md': notes,
  'docs/scenarios.md': scenarios,
  'docs/settings.md': { ...settings, ...directives },
  'docs/simulated.md': { differences: differences.join('\n') },
};
