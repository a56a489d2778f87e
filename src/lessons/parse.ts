// Reads a lesson: Markdown with a few signs of its own. A wrong line is a Mistake with its number. Source: docs/lessons.md.
import { isMistake, linesOf } from '../runs/transcript';
import type { Mistake } from '../runs/transcript';
import { Wrong } from '../runs/transcript/script';
import { parseFact, plainFact } from './facts';
import type { Answer, Block, Challenge, Doing, Lesson, Part, Question, Step, WrittenFact } from './lesson';
import { WrongLine, piecesOf, placeOf } from './lines';
import type { Fenced, Line } from './lines';
import { scriptOfBlocks } from './script';

type Open<T> = { -readonly [K in keyof T]: T[K] extends readonly (infer U)[] ? U[] : T[K] };
type OpenStep = Omit<Open<Step>, 'challenge' | 'question'> & {
  question: (Omit<Question, 'answers'> & { readonly answers: Answer[] }) | null;
  goal: readonly WrittenFact[];
  hints: string[];
  solution: Block | null;
};
interface OpenPart {
  readonly title: string | null;
  readonly line: number;
  world: Block | null;
  readonly steps: OpenStep[];
}

interface Reading {
  title: string;
  minutes: number;
  readonly summary: string[];
  readonly parts: OpenPart[];
  /** The paragraphs to which the next text belongs. */
  into: string[];
}

/** Four hundred times as long as a long lesson. */
export const LONGEST = 1_000_000;

/** Pages on the web put them between words. */
const NO_WIDTH = /[\u200b\u2060]/g;

/** Lines and columns are those of the text, from 1. */
export function parseLesson(text: string): Lesson | Mistake {
  if (text.length > LONGEST)
    return { line: 1, column: 1, message: `expected a lesson of at most ${LONGEST} characters` };
  const summary: string[] = [];
  const reading: Reading = { title: '', minutes: 0, summary, parts: [], into: summary };
  try {
    for (const piece of piecesOf(linesOf(text.replaceAll(NO_WIDTH, ' ')))) {
      const step = reading.parts.at(-1)?.steps.at(-1);
      if (step?.line === UNKNOWN) step.line = piece.line;
      if (piece.kind === 'block') readBlock(reading, piece);
      else readSigned(reading, piece);
    }
    return finish(reading);
  } catch (wrong) {
    if (wrong instanceof WrongLine) return wrong.mistake;
    throw wrong;
  }
}

function readSigned(reading: Reading, line: Line): void {
  try {
    readLine(reading, line);
  } catch (wrong) {
    if (!(wrong instanceof Wrong)) throw wrong;
    const place = placeOf(line, wrong.column);
    throw new WrongLine(place.line, place.column, wrong.message);
  }
}

/** The line of a step that has nothing yet. */
const UNKNOWN = 0;

const emptyStep = (line: number): OpenStep => ({
  line,
  text: [],
  question: null,
  does: null,
  because: [],
  goal: [],
  hints: [],
  solution: null,
});

function beginStep(reading: Reading, line: number): void {
  const step = emptyStep(line);
  partOf(reading, '---').steps.push(step);
  reading.into = step.text;
}

function partOf({ parts }: Reading, sign: string): OpenPart {
  const part = parts.at(-1);
  if (!part) throw new Wrong(1, `expected a world before ${sign}: a block that begins with \`\`\`world`);
  return part;
}

function stepOf(reading: Reading, sign: string): OpenStep {
  const step = partOf(reading, sign).steps.at(-1);
  if (!step) throw new Wrong(1, `expected a step before ${sign}`);
  return step;
}

function readLine(reading: Reading, line: Line): void {
  const words = line.text.slice(line.begin);
  switch (line.sign) {
    case 'title':
      return readTitle(reading, words, line.begin);
    case 'part':
      reading.parts.push({ title: withoutEnd(words), line: line.line, world: null, steps: [] });
      return beginStep(reading, line.line);
    case 'rule':
      return beginStep(reading, UNKNOWN);
    case 'question':
      return ask(stepOf(reading, '?'), words);
    case 'answer':
      return answer(stepOf(reading, 'an answer'), line);
    case 'hint':
      return void stepOf(reading, 'hint:').hints.push(...words.split(/(?<!\s)\s+hint:\s*/i));
    case 'number':
      if (isAsking(reading)) return answer(stepOf(reading, 'an answer'), line);
      return void reading.into.push(line.text);
    case 'text':
      if (/^#+[^\s#]|^###/.test(line.text))
        throw new Wrong(1, 'expected # and a blank before the title, or ## and a blank before a part');
      return void reading.into.push(line.text);
  }
}

function isAsking({ parts }: Reading): boolean {
  const step = parts.at(-1)?.steps.at(-1);
  return step?.question != null && step.does === null;
}

/** A heading may end with the sign with which it begins. */
const withoutEnd = (text: string): string => text.replace(/(?<!\s)\s+#+$/, '');

function readTitle(reading: Reading, text: string, begin: number): void {
  if (reading.title !== '') throw new Wrong(1, 'a lesson has one title; ## begins a part');
  const words = withoutEnd(text);
  const length = /[(（]\s*(\d{1,3})\s*(?:minutes?|min|분)\s*[)）]$/i.exec(words);
  const title = words.slice(0, length?.index ?? 0).trimEnd();
  if (title === '')
    throw new Wrong(begin + words.length + 1, 'expected a title, and its length at the end: (8 minutes)');
  reading.title = title;
  reading.minutes = Number(length?.[1]);
}

function ask(step: OpenStep, text: string): void {
  if (step.question) throw new Wrong(1, 'a step has one question; --- begins another step');
  if (step.does) throw new Wrong(1, 'a question stands before its do block');
  step.question = { text, answers: [] };
}

/** Editors make another sign of the list, or a box, of the star. */
const RIGHT = /^(?:\\?[-*+]|\\?\[[xX]\\?\])\s+/;

function answer({ question, does }: OpenStep, line: Line): void {
  if (!question) throw new Wrong(1, 'expected a question before its answers: a line that begins with ?');
  if (does) throw new Wrong(1, 'answers stand before the do block');
  const { text, begin } = line;
  const mark = RIGHT.exec(text.slice(begin))?.[0] ?? '';
  const isRight = mark !== '';
  const fact = /\{([^{}]*)\}$/.exec(text);
  if (isRight && !fact)
    throw new Wrong(text.length + 1, 'the right answer needs a fact that holds then, such as {lost > 0}');
  if (isRight && question.answers.some((other) => other.isRight))
    throw new Wrong(begin + 1, 'a question has one right answer');
  const words = text.slice(begin + mark.length, fact?.index).replace(/^\[ \]\s+/, '');
  question.answers.push({
    text: words.trimEnd(),
    isRight,
    fact: fact && writtenFact(fact[1] ?? '', fact.index + 1, (column) => placeOf(line, column)),
  });
}

/** `before` is how many characters stand before the fact. */
function writtenFact(
  text: string,
  before: number,
  place: (column: number) => Pick<Mistake, 'line' | 'column'>,
): WrittenFact {
  try {
    const begin = Math.max(text.search(/\S/), 0);
    return { text: plainFact(text), fact: parseFact(text), ...place(before + begin + 1) };
  } catch (wrong) {
    throw wrong instanceof Wrong ? new Wrong(before + wrong.column, wrong.message) : wrong;
  }
}

function readBlock(reading: Reading, { line, name, label, block: written }: Fenced): void {
  try {
    const block = { ...written, lines: withEnd(written.lines) };
    if (name === 'world') return readWorld(reading, block);
    const step = stepOf(reading, `\`\`\`${name}`);
    if (name === 'do') {
      if (step.does) throw new Wrong(1, 'a step has one do block; --- begins another step');
      step.does = { ...block, label: label || null } satisfies Doing;
      reading.into = step.because;
    } else if (name === 'goal') step.goal = readGoal(written);
    else if (name === 'solution') step.solution = block;
    else throw new Wrong(1, `expected world, do, goal or solution behind \`\`\`, not ${name || 'nothing'}`);
  } catch (wrong) {
    throw wrong instanceof Wrong ? new WrongLine(line, wrong.column, wrong.message) : wrong;
  }
}

/** What `hashslot run` has written into a block ends with it. */
const withEnd = (lines: readonly string[]): readonly string[] =>
  lines.some((line) => line.trimEnd() === '----') ? [...lines, ''] : lines;

function readWorld(reading: Reading, block: Block): void {
  const part = reading.parts.at(-1);
  if (part && (part.world || part.steps.length > 1 || part.steps[0]?.does))
    throw new Wrong(1, 'a part begins with its world; ## begins another part');
  if (part) {
    part.world = block;
    return;
  }
  reading.parts.push({ title: null, line: block.line, world: block, steps: [] });
  beginStep(reading, UNKNOWN);
}

/** Facts stand on lines of their own, or with commas between them; a comma may also stand in a number. */
function readGoal({ line, lines }: Block): readonly WrittenFact[] {
  return lines.flatMap((text, i) =>
    [...text.matchAll(/(?:[^,]|,(?=\d{3}))+/g)].flatMap((match) => {
      if (match[0].trim() === '') return [];
      try {
        return [writtenFact(match[0], match.index, (column) => ({ line: line + i, column }))];
      } catch (wrong) {
        throw wrong instanceof Wrong ? new WrongLine(line + i, wrong.column, wrong.message) : wrong;
      }
    }),
  );
}

function finish({ title, minutes, summary, parts }: Reading): Lesson {
  if (title === '') throw wrongAt(1, 'expected a title: # Acknowledged, then lost (8 minutes)');
  let world: Block | null = null;
  const read: Part[] = [];
  for (const part of parts) {
    world = part.world ?? world;
    if (world === null) throw wrongAt(part.line, 'expected a world: a block that begins with ```world');
    read.push({ title: part.title, world, steps: part.steps.filter(isMeant).map(finishStep) });
    if (part.world) check(part.world, []);
  }
  if (read.length === 0) throw wrongAt(1, 'expected a world: a block that begins with ```world');
  for (const { does, challenge } of read.flatMap(({ steps }) => steps)) {
    if (does) check(does);
    if (challenge) check(challenge.solution);
  }
  return { title, minutes, summary: summary.join(' '), parts: read };
}

const wrongAt = (line: number, message: string): WrongLine => new WrongLine(line, 1, message);

const isMeant = ({ text, question, does, goal, hints, solution }: OpenStep): boolean =>
  text.length + goal.length + hints.length > 0 || question !== null || does !== null || solution !== null;

function finishStep({ goal, hints, solution, ...step }: OpenStep): Step {
  const { line, question, does } = step;
  if (question && !question.answers.some(({ isRight }) => isRight))
    throw wrongAt(line, 'the question of this step has no right answer: mark it with *');
  if (question && !does)
    throw wrongAt(line, 'the scene answers a question: this step needs a block that begins with ```do');
  if (goal.length > 0 && !solution)
    throw wrongAt(line, 'a goal needs a solution, which shows that it can be reached');
  if (goal.length === 0 && (solution || hints.length > 0))
    throw wrongAt(line, 'hints and a solution need a goal: a block that begins with ```goal');
  const challenge: Challenge | null = solution && { goal, hints, solution };
  return { ...step, challenge };
}

/** Any world: a line reads the same in each of them. */
const SOME_WORLD: readonly Block[] = [{ line: 1, lines: ['cluster', ''] }];

function check(block: Block, before = SOME_WORLD): void {
  const script = scriptOfBlocks([...before, block]);
  if (isMistake(script)) throw new WrongLine(script.line, script.column, script.message);
}
