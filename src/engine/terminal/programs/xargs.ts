// xargs with -n, -I and -r. Source: GNU findutils. Boundary: builds the commands, which the job then runs as a subshell.
import { linesOf, scopeOf } from '../sh/context';
import { enterSubshell } from '../sh/stack';
import { STEPS_PER_COMMAND, checkBytes, checkWords, refuse, spend } from '../sh/limits';
import { listOf, literal, simple } from '../sh/syntax';
import type { Item } from '../sh/syntax';
import { countOf, readLeadingOptions, takeInput } from './call';
import type { Call } from './call';

/** A variable that no command can name. It becomes 123 once a command has failed. */
const STATUS = 'status of xargs';

const FAILED: Item = { after: 'failure', node: simple([], [{ name: STATUS, value: [literal('123')] }]) };
const END: Item = {
  after: 'any',
  node: simple([[literal('exit')], [{ type: 'variable', name: STATUS, quoted: true }]]),
};

const unquoted = (text: string): string => text.replaceAll(/'([^'\n]*)'|"([^"\n]*)"|\\(.)/g, '$1$2$3');

function wordsIn(text: string): string[] {
  const words = [''];
  for (const [piece] of text.matchAll(/'[^'\n]*'|"[^"\n]*"|\\.|[ \t\n]+|[^][^ \t\n'"\\]*/g)) {
    if (/^[ \t\n]/.test(piece)) checkWords(words.push(''));
    else words[words.length - 1] += piece;
  }
  return words.filter((word) => word !== '').map(unquoted);
}

function* commandsOf(call: Call): Generator<readonly string[]> {
  const { given, operands } = readLeadingOptions(call, 'n:I:r');
  const input = takeInput(call) ?? refuse('xargs: needs a pipe, as in: pgrep redis | xargs kill');
  const command = operands.length > 0 ? operands : ['echo'];
  const mark = given.get('I')?.at(-1);
  const most = given.get('n')?.at(-1);
  if (mark) {
    const pieces = command.map((word) => word.split(mark));
    const marks = pieces.flat().length - pieces.length;
    for (const line of linesOf(input).map((each) => unquoted(each.replace(/^[ \t]+/, '')))) {
      checkBytes(marks * line.length);
      if (line !== '') yield pieces.map((parts) => parts.join(line));
    }
    return;
  }
  const words = wordsIn(input);
  const size = Math.max(1, most === undefined ? words.length : countOf(call, most));
  if (words.length === 0 && !given.has('r')) yield command;
  for (let at = 0; at < words.length; at += size) yield [...command, ...words.slice(at, at + size)];
}

export function xargs(call: Call): number {
  const { job, streams } = call;
  const items: Item[] = [];
  for (const words of commandsOf(call)) {
    for (const word of words) spend(job, STEPS_PER_COMMAND / 4 + word.length);
    items.push({ after: 'any', node: simple(words.map((word) => [literal(word)])) }, FAILED);
  }
  enterSubshell(call, listOf([...items, END]), streams);
  scopeOf(call).variables.set(STATUS, '0');
  return 0;
}
