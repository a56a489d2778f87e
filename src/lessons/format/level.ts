// Reads the faults and the goal of a level, and checks its designs. Source: docs/reference/lessons.md.
// Boundary: imports only types of the design board, which therefore does not load with the parser.
import type { Fault } from '../../design/faults.ts';
import { isMistake } from '../../runs/transcript/index.ts';
import type { Block, WrittenLimit } from '../lesson.ts';
import { scriptOfBlocks } from '../play/script.ts';
import { WrongLine, positionOf } from './outline.ts';
import type { Segment } from './outline.ts';

const faultNames = Object.keys({
  crash: true,
  power: true,
  split: true,
  rush: true,
} satisfies Record<Fault, true>) as readonly Fault[];
const counts = ['failed', 'lost', 'doubled'] as const;

/** Parses a line such as `faults: crash, power`. The rows keep the order of the scorecard. */
export function readFaults(segment: Segment): readonly Fault[] {
  const words = [...segment.text.slice(segment.begin).matchAll(/\w+/g)];
  const unknown = words.find(([word]) => !faultNames.some((name) => name === word));
  if (!unknown) return faultNames.filter((name) => words.some(([word]) => word === name));
  const { line, column } = positionOf(segment, segment.begin + unknown.index + 1);
  throw new WrongLine(line, column, `expected crash, power, split or rush, not ${unknown[0]}`);
}

function readLimit(written: string, line: number, before: number, faults: readonly Fault[]): WrittenLimit {
  const words = [...written.matchAll(/[<>=!≤]+|[^\s<>=!≤]+/g)];
  const columnOf = (index: number): number => before + (words[index]?.index ?? written.trimEnd().length) + 1;
  const wrong = (index: number, expected: string) =>
    new WrongLine(line, columnOf(index), `expected ${expected}`);
  function maxAt(index: number): number {
    const [sign, digits = '', more] = words.slice(index).map(([word]) => word);
    if (sign !== '<=' && sign !== '≤' && !(sign === '=' && digits === '0')) throw wrong(index, '<= or = 0');
    if (!/^(?:\d{1,9}|\d{1,3}(?:,\d{3}){1,2})$/.test(digits)) throw wrong(index + 1, 'a whole number');
    if (more !== undefined) throw wrong(index + 2, 'a comma before the next limit');
    return Number(digits.replaceAll(',', ''));
  }
  const place = { text: words.map(([word]) => word).join(' '), line, column: columnOf(0) };
  if (words[0]?.[0] === 'servers') return { fault: null, count: 'servers', max: maxAt(1), ...place };
  const fault = faults.find((name) => name === words[0]?.[0]);
  if (!fault) throw wrong(0, `servers, or a fault of this level: ${faults.join(', ')}`);
  const count = counts.find((name) => name === words[1]?.[0]);
  if (!count) throw wrong(1, 'failed, lost or doubled');
  return { fault, count, max: maxAt(2), ...place };
}

/** Parses limits such as `power failed <= 150, servers <= 2`. A comma before three digits is part of a number. */
export const readLimits = ({ line, lines }: Block, faults: readonly Fault[]): readonly WrittenLimit[] =>
  lines.flatMap((text, i) =>
    [...text.matchAll(/(?:[^,]|,(?=\d{3}))+/g)].flatMap((match) =>
      match[0].trim() === '' ? [] : readLimit(match[0], line + i, match.index, faults),
    ),
  );

/** Throws if the goal of an ordinary task is written like that of a level. */
export function rejectLimits({ line, lines }: Block): void {
  const index = lines.findIndex((text) =>
    /\b(?:crash|power|split|rush) (?:failed|lost|doubled) *[<=≤]/.test(text),
  );
  if (index >= 0)
    throw new WrongLine(
      line + index,
      1,
      'expected the faults above the goal of a level: faults: crash, power',
    );
}

/** Throws unless a block is a design: the first line of a transcript, and its server lines. */
export function checkDesign(block: Block): void {
  const script = scriptOfBlocks([block]);
  if (isMistake(script)) throw new WrongLine(script.line, script.column, script.message);
  if (script.world.config.lab) throw new WrongLine(block.line, 1, 'expected a design, and the lab is none');
  const action = script.lines.find(({ statement }) => statement !== null && statement.type !== 'world');
  if (action)
    throw new WrongLine(
      block.line + action.number - 1,
      1,
      'the world and the solution of a level have only a first line and server lines',
    );
}
