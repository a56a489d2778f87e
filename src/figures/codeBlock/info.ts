// The options in the info string of a code block: view=sequence loop actions="kill n1;restart n1". Pure.
import { MAX_WIDTH, MIN_WIDTH, parseQuery, parseWidth } from '../../runs/urls/query.ts';
import type { Mistake } from '../../runs/transcript/index.ts';
import { checkedFigureFields } from '../../scene/figureMistakes.ts';

/** The options that may be given without a value. */
const flags: readonly string[] = [
  'loop',
  'autoplay',
  'field',
  'traffic',
  'bare',
  'mesh',
  'present',
  'animate',
  'names',
];
const loadings: readonly string[] = ['lazy', 'eager', 'click'];
export const optionNames: readonly string[] = [
  ...'view until t from speed seed controls actions selected follow only headline width theme lang terms title loading id'.split(
    ' ',
  ),
  ...flags,
];

export interface Option {
  readonly value: string;
  /** The column of the value in the info string, from 1. */
  readonly column: number;
}

const OPTION = /([^\s=]+)(?:=(?:"([^"]*)"(?!\S)|'([^']*)'(?!\S)|(\S*)))?|=/g;

/**
 * Parses an info string into options by name. A mistake is in line 0, since the transcript begins with line
 * 1.
 */
export function parseInfo(info: string): ReadonlyMap<string, Option> | Mistake {
  const options = new Map<string, Option>();
  for (const { 0: whole, 1: name = whole, 2: double, 3: single, 4: bare, index } of info.matchAll(OPTION)) {
    const wrong = (message: string, column = index + 1): Mistake => ({ line: 0, column, message });
    const hint = options.size > 0 ? '. A value with spaces needs quotes' : '';
    if (!optionNames.includes(name))
      return wrong(`there is no option ${name}; expected ${optionNames.join(', ')}${hint}`);
    if (options.has(name)) return wrong(`${name} is given twice`);
    const value = double ?? single ?? bare ?? (flags.includes(name) ? 'yes' : null);
    if (value === null) return wrong(`expected ${name}= and a value`);
    const column = index + name.length + (bare === undefined ? 3 : 2);
    if (bare && /^["']/.test(bare)) return wrong('expected a closing quote, and a space after it', column);
    const allowed = allowedInstead(name, value);
    if (allowed) return wrong(`${name}: expected ${allowed}, not ${value || 'nothing'}`, column);
    options.set(name, { value, column });
  }
  return options;
}

/** Parses a value as a figure's flag. `animate` and `names` are no parameters of a figure, but take the same values. */
const asFlag = (value: string) => parseQuery(new URLSearchParams({ loop: value }).toString());

export const isOn = (value: string): boolean => asFlag(value).loop === true;

/**
 * Describes the allowed values if an option's value is wrong, or else returns undefined. Options that depend
 * on the run are checked later.
 */
export function allowedInstead(name: string, value: string): string | undefined {
  if (name === 'loading') return loadings.includes(value) ? undefined : loadings.join(', ');
  if (name === 'animate' || name === 'names') return asFlag(value).problems[0]?.allowed;
  if (name === 'id') return /^[a-z][\w-]*$/i.test(value) ? undefined : 'a name such as failover';
  if (name === 'width') return parseWidth(value) ? undefined : `${MIN_WIDTH} to ${MAX_WIDTH}`;
  if (name === 't' || checkedFigureFields.some((field) => field === name)) return undefined;
  return parseQuery(new URLSearchParams({ [name]: value }).toString()).problems[0]?.allowed;
}

/**
 * Replaces curly quotes around option values by straight ones. Around a single word they stay where they may
 * be meant: in a headline, and in a key that the transcript has.
 */
export const withStraightQuotes = (info: string, text: string): string =>
  info.replaceAll(
    /"[^"]*"|'[^']*'|(?<!\S)(\w+)=([“”„‘][^“”"]{0,999}?[”“’])(?!\S)/g,
    (whole, name?: string, value?: string) => {
      if (!name || !value) return whole;
      const mayBeMeant =
        name === 'headline' || name === 'title' || (name === 'follow' && text.includes(value));
      return mayBeMeant && !/\s/.test(value) ? whole : `${name}="${value.slice(1, -1)}"`;
    },
  );
