// Replaces the passwords of a transcript line by line, so that the author's layout and comments stay.
import type { Action } from '../../../engine/record.ts';
import { isMistake, parseActionLine } from '../../transcript/index.ts';
import type { Line, Script } from '../../transcript/index.ts';
import { printMark } from '../../transcript/markLines.ts';
import { isStatement } from '../../transcript/parse.ts';
import { settingsOf } from '../../transcript/settings.ts';
import { printWith } from '../../share/oldTranscripts.ts';
import { isPasswordDirective } from './commands.ts';
import type { PasswordHider, PasswordSources } from './hider.ts';

/** Returns the action of a comment that is a line put aside, such as `# node n1 AUTH secret`. */
function actionsInComment(text: string, { world }: Script): readonly Action[] {
  const line = text.replace(/^[\s#]+(?:at +\S+ +)?/, '');
  const names = world.config.servers.map(({ name }) => name);
  const action = parseActionLine(line, names);
  if (!isMistake(action)) return [action];
  return /\w=|:\/\/|-cli /.test(line) ? [{ type: 'type', id: 't1', line }] : [];
}

function actionsIn(line: Line, script: Script): readonly Action[] {
  if (!isStatement(line.text)) return line.text.trim() ? actionsInComment(line.text, script) : [];
  return line.statement && 'action' in line.statement ? [line.statement.action] : [];
}

export const passwordSourcesOf = (scripts: readonly Script[]): PasswordSources => ({
  configs: scripts.map(({ world }) => world.config),
  actions: scripts.flatMap((script) => script.lines.flatMap((line) => actionsIn(line, script))),
});

/** Hides the passwords in the world's line, or in that of a server. */
function hideInSettings(text: string, hider: PasswordHider): string {
  const words = settingsOf(text);
  const hidden = words.map(({ text: word, column }, at) => {
    const [name = ''] = word.split('=', 1);
    const value = word.slice(name.length + 1);
    const written = text.slice(column - 1, (words[at + 1]?.column ?? Infinity) - 1);
    const standIn = isPasswordDirective(name) ? hider.value(value) : hider.data(value);
    return standIn === value ? written : `${name}=${standIn}${written.slice(written.trimEnd().length)}`;
  });
  return hidden.join('');
}

export function hidePasswordsInLine(line: Line, hider: PasswordHider): string {
  const { text, statement, mark } = line;
  if (!isStatement(text)) return hider.text(text);
  if (mark) return printMark({ ...mark, headline: mark.headline && hider.text(mark.headline) });
  if (!statement || statement.type === 'world') return hideInSettings(text, hider);
  if (!('action' in statement)) return text;
  const action = hider.action(statement.action);
  return JSON.stringify(action) === JSON.stringify(statement.action) ? text : printWith(action, line);
}
