// The sections of docs/reference/command-line.md. Source: the tables that drive the parser and the help.
import { optionRows } from '../../src/node/cli/command';
import { commands } from '../../src/node/cli/commands';
import { block, code, paragraphs, table } from './markdown';
import type { Regions } from './markdown';

const sections = Object.entries(commands).map(([name, command]) => {
  const rows = optionRows(command).map(([form, help]) => [code(form), help]);
  return paragraphs(
    `## ${name}`,
    block(command.usage.map((form) => `npx hashslot ${name} ${form}`).join('\n')),
    command.help,
    rows.length > 0 ? table(['option', 'what it does'], rows) : '',
  );
});

export const commandLine: Regions = { commands: paragraphs(...sections) };
