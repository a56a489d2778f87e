// The pages of the manual that have generated regions, and what goes into each.
import { catalogue as en } from '../../src/i18n/en/index.ts';
import { catalogue as ko } from '../../src/i18n/ko/index.ts';
import { actions } from './actions.ts';
import { audit } from './audit.ts';
import { commandLine } from './commandLine.ts';
import { constantTable } from './constantInfo.ts';
import { course } from './course.ts';
import { directives } from './directives.ts';
import { facts } from './facts.ts';
import { glossary } from './glossary.ts';
import { javascript } from './javascript.ts';
import { table } from './markdown.ts';
import type { Regions } from './markdown.ts';
import { notes } from './notes.ts';
import { parameters } from './parameters.ts';
import { redisCommands } from './redisCommands.ts';
import { scenarios } from './scenarios.ts';
import { settings } from './settings.ts';
import { failovers, timing } from './timing.ts';
import { traits } from './traits.ts';
import { fidelity } from '../../src/i18n/en/fidelity.ts';
import { readingTextsOf } from '../../src/i18n/lazy/reading.ts';

const keysIn = (words: typeof en) => readingTextsOf(words).keys.map(([key, does]) => [`\`${key}\``, does]);
const differences = fidelity.differ.each.map(({ why }) => `- ${why}`);

export const pages: Readonly<Record<string, Regions>> = {
  'docs/guide.md': { keys: table(['key', 'what it does'], keysIn(en)) },
  'docs/ko/guide.md': { keys: table(['키', '동작'], keysIn(ko)) },
  'docs/glossary.md': { glossary: glossary(en) },
  'docs/ko/glossary.md': { glossary: glossary(ko) },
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
