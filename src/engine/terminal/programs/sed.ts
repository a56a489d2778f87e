// sed with its command s alone. Source: GNU sed.
import { writeFile } from '../../machine/files';
import { filesFor } from '../sh/context';
import { checkBytes, refuse, spend } from '../sh/limits';
import { compile, search } from '../sh/regex';
import type { Regex } from '../sh/regex';
import { complain, eachText, pathOf, print, readOptions } from './call';
import type { Call } from './call';

interface Substitution {
  readonly regex: Regex;
  readonly replacement: string;
  readonly isGlobal: boolean;
}

const unsupported = (): never =>
  refuse("sed: only this form is supported: sed [-i] [-E] 's/OLD/NEW/g' [FILE]");

export function sed(call: Call): number {
  if (call.args.some((word) => /^-i./.test(word))) unsupported(); // the rest would be the ending of a backup
  const { given, operands } = readOptions(call, 'iEre:');
  const scripts = given.get('e') ?? operands.slice(0, 1);
  const names = operands.slice(given.has('e') ? 0 : 1);
  if (scripts.length === 0 || (given.has('i') && names.length === 0)) unsupported();
  const syntax = given.has('E') || given.has('r') ? 'extended' : 'basic';
  const substitutions = scripts.flatMap((script) => readScript(call, script, syntax));
  let failed = 0;
  const status = eachText(call, names, (text, name) => {
    const lines = text.split('\n');
    const changed = lines
      .map((line, i) =>
        line === '' && i === lines.length - 1
          ? ''
          : substitutions.reduce((so, each) => replaced(call, so, each), line),
      )
      .join('\n');
    if (!given.has('i')) return void print(call, changed);
    const error = writeFile(filesFor(call, 'sed'), pathOf(call, name), changed);
    if (error) failed = complain(call, `${name}: ${error}`);
  });
  return status === 0 ? failed : 2;
}

function readScript({ job }: Call, script: string, syntax: 'basic' | 'extended'): Substitution[] {
  const found: Substitution[] = [];
  let at = 0;
  const upTo = (sign: string): string => {
    let text = '';
    for (; script[at] !== sign; at++) {
      if (at >= script.length) unsupported();
      if (script[at] === '\\' && script[++at] !== sign) text += '\\';
      text += script.charAt(at);
    }
    at += 1;
    return text;
  };
  do {
    const sign = script.charAt(at + 1);
    if (script[at] !== 's' || !/[^\w\s\\]/.test(sign)) unsupported();
    at += 2;
    const pattern = upTo(sign);
    const replacement = upTo(sign);
    const [rest = '', flags = ''] = /^([giI]*)[ ;\n]*/.exec(script.slice(at, at + 100)) ?? [];
    at += rest.length;
    if (pattern === '' || /\\[ULEul]/.test(replacement)) unsupported();
    const regex = compile(
      pattern.replaceAll(/\\./g, unescaped),
      { syntax, ignoresCase: /i/i.test(flags) },
      job,
    );
    found.push({ regex, replacement, isGlobal: flags.includes('g') });
  } while (at < script.length);
  return found;
}

const unescaped = (escape: string): string => ({ '\\n': '\n', '\\t': '\t', '\\r': '\r' })[escape] ?? escape;

function replaced({ job }: Call, line: string, { regex, replacement, isGlobal }: Substitution): string {
  let result = '';
  let copied = -1; // the end of the latest match
  for (let from = 0; from <= line.length;) {
    const match = search(regex, line, job, from);
    if (match === null) break;
    const [start = 0, end = 0] = match;
    from = Math.max(end, start + 1);
    if (end === copied) continue; // an empty match right after another one
    result += line.slice(Math.max(0, copied), start);
    spend(job, replacement.length);
    result += replacement.replaceAll(/&|\\[^]/g, (sign) => {
      if (!/&$|\d/.test(sign) || sign === '\\&') return unescaped(sign).slice(-1);
      const group = Number(sign.slice(1));
      const text = line.slice(match[2 * group] ?? 0, match[2 * group + 1] ?? 0);
      spend(job, text.length);
      return text;
    });
    checkBytes(result.length);
    copied = end;
    if (!isGlobal) break;
  }
  return result + line.slice(Math.max(0, copied));
}
