// The pages of the manual that have generated regions, and what goes into each.
import { catalogue as en } from '../../src/i18n/en';
import { catalogue as ko } from '../../src/i18n/ko';
import { actions } from './actions';
import { audit } from './audit';
import { commandLine } from './commandLine';
import { constantTable } from './constantInfo';
import { course } from './course';
import { directives } from './directives';
import { facts } from './facts';
import { javascript } from './javascript';
import { table } from './markdown';
import type { Regions } from './markdown';
import { notes } from './notes';
import { parameters } from './parameters';
import { redisCommands } from './redisCommands';
import { scenarios } from './scenarios';
import { settings } from './settings';
import { failovers, timing } from './timing';
import { traits } from './traits';
import { fidelity } from '../../src/i18n/en/fidelity';
import { readingTextsOf } from '../../src/i18n/lazy/reading';

const keysIn = (words: typeof en) => readingTextsOf(words).keys.map(([key, does]) => [`\`${key}\``, does]);
const differences = fidelity.differ.each.map(({ why }) => `- ${why}`);

export const pages: Readonly<Record<string, Regions>> = {
  'docs/guide.md': { keys: table(['key', 'what it does'], keysIn(en)) },
  'docs/ko/guide.md': { keys: table(['키', '동작'], keysIn(ko)) },
  'docs/simulated.md': { timing },
  'docs/class.md': { course: course(en, ['group', 'lesson', 'minutes'], '../index.html') },
  'docs/ko/class.md': { course: course(ko, ['분류', '레슨', '시간(분)'], '../../index.html') },
  'docs/reference/differences.md': { differences: differences.join('\n'), constant: constantTable },
  'docs/versions.md': { failovers },
  'docs/reference/actions.md': actions,
  'docs/reference/audit.md': audit,
  'docs/reference/command-line.md': commandLine,
  'docs/reference/element.md': parameters,
  'docs/reference/javascript.md': javascript,
  'docs/reference/lessons.md': facts,
  'docs/reference/notes.md': notes,
  'docs/reference/redis-commands.md': redisCommands,
  'docs/reference/scenarios.md': scenarios,
  'docs/reference/settings.md': { ...settings, ...directives },
  'docs/reference/traits.md': traits,
};
