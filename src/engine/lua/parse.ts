// Text to a syntax tree, with luaparse. Nesting is counted first, so that the parser cannot run out of stack.
import luaparse from 'luaparse';
import type { Node, Statement } from 'luaparse';
import { mostLevels } from './limits';

export class BadSyntax extends Error {
  readonly line: number;
  constructor(line: number, message: string) {
    super(message);
    this.line = line;
  }
}

export interface Tree {
  readonly body: readonly Statement[];
  /** The end of each token that a `)` follows → the end of that `)`. The tree itself has no parentheses. */
  readonly closers: ReadonlyMap<number, number>;
}

export const tooDeep = 'chunk has too many syntax levels';
export const lineOf = (node: Node): number => node.loc?.end.line ?? 0;
export const endOf = (node: Node): number => (node as { range?: number[] }).range?.[1] ?? 0;

const options = { luaVersion: '5.1', encodingMode: 'pseudo-latin1', comments: false } as const;
const opening = /^(?:[({[]|function|do|if|repeat)$/;
const closing = /^(?:[)}\]]|end|until)$/;
/** The parser descends for these, until the expression ends or a weaker operator comes. */
const descending = /^(?:\.\.|\^|not|#|-)$/;
const weaker = /^(?:[,;]|[=~<>]=?|and|or|then|else|elseif|return|while|local|for)$/;
const [endOfText, textToken] = [1, 2];

function scan(source: string): Map<number, number> {
  const lexer = luaparse.parse(source, { ...options, wait: true });
  const closers = new Map<number, number>();
  const outer: number[] = [];
  let [depth, lastEnd, afterValue] = [0, 0, false];
  for (let token = lexer.lex(); Number(token.type) !== endOfText; token = lexer.lex()) {
    const word = Number(token.type) === textToken ? 'text' : source.slice(token.range[0], token.range[1]);
    if (word === ')') closers.set(lastEnd, token.range[1]);
    if (opening.test(word)) outer.push(depth++);
    else if (closing.test(word)) depth = outer.pop() ?? 0;
    else if (weaker.test(word)) depth = (outer.at(-1) ?? -1) + 1;
    else if (descending.test(word) && !(word === '-' && afterValue)) depth++;
    if (depth >= mostLevels) throw new BadSyntax(token.line, tooDeep);
    afterValue = /[\w)}\]]$/.test(word) && word !== 'not';
    lastEnd = token.range[1];
  }
  return closers;
}

export function parse(source: string): Tree {
  // luaparse would skip such a line, as the lua program does; Lua itself does not.
  if (source.startsWith('#')) throw new BadSyntax(1, "unexpected symbol near '#'");
  try {
    const closers = scan(source);
    return { body: luaparse.parse(source, { ...options, locations: true, ranges: true }).body, closers };
  } catch (error) {
    if (error instanceof BadSyntax || !(error instanceof Error)) throw error;
    const [, line = '1', message = 'unexpected symbol'] = /^\[(\d+):\d+\] (.*)$/s.exec(error.message) ?? [];
    throw new BadSyntax(Number(line), message);
  }
}
