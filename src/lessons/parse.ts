// Reads a lesson: Markdown with a few markers of its own. A wrong line is a Mistake with its number. Source: docs/lessons.md.
import { isMistake, linesOf } from '../runs/transcript';
import type { Mistake } from '../runs/transcript';
import { Wrong } from '../runs/transcript/script';
import { answer, explain, writtenFact } from './answers';
import type { OpenQuestion } from './answers';
import type { Block, Challenge, Lesson, Part, Step, WrittenFact } from './lesson';
import { definitionsIn } from './markdown';
import { takeName } from './names';
import { FENCE, WrongLine, blockNames, positionOf, segmentsOf } from './outline';
import type { Segment } from './outline';
import { scriptOfBlocks } from './script';

type Open<T> = { -readonly [K in keyof T]: T[K] extends readonly (infer U)[] ? U[] : T[K] };
type OpenStep = Omit<Open<Step>, 'challenge' | 'question'> & {
  question: OpenQuestion | null;
  goal: WrittenFact[];
  hints: string[];
  solution: Block | null;
};
interface OpenPart {
  readonly title: string | null;
  readonly line: number;
  world: Block | null;
  readonly steps: OpenStep[];
}

interface Draft {
  title: string;
  minutes: number;
  version: number;
  readonly names: Readonly<Record<'steps' | 'answers', Set<string>>>;
  readonly summary: string[];
  readonly parts: OpenPart[];
  /** The passages to which the next prose belongs. */
  into: string[];
  /** The passage that the previous segment left open: the last one of `into`. */
  open: Passage | null;
}

interface Passage {
  readonly into: string[];
  /** Of its first line. */
  readonly indent: number;
  readonly nextLine: number;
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
  const names = { steps: new Set<string>(), answers: new Set<string>() };
  const draft: Draft = {
    title: '',
    minutes: 0,
    version: 1,
    names,
    summary,
    parts: [],
    into: summary,
    open: null,
  };
  try {
    const lines = linesOf(text.replaceAll(NO_WIDTH, ' '));
    for (const segment of segmentsOf(lines)) {
      const step = draft.parts.at(-1)?.steps.at(-1);
      if (step?.line === UNKNOWN && segment.marker !== 'comment') step.line = segment.line;
      readWithPosition(draft, segment);
    }
    return finish(draft, definitionsIn(lines.join('\n')));
  } catch (wrong) {
    if (wrong instanceof WrongLine) return wrong.mistake;
    throw wrong;
  }
}

function readWithPosition(draft: Draft, segment: Segment): void {
  try {
    readSegment(draft, segment);
  } catch (wrong) {
    if (!(wrong instanceof Wrong)) throw wrong;
    const { line, column } = positionOf(segment, wrong.column);
    throw new WrongLine(line, column, wrong.message);
  }
}

/** The line of a step that has nothing yet. */
const UNKNOWN = 0;

const emptyStep = (line: number): OpenStep => ({
  name: null,
  line,
  headline: null,
  text: [],
  question: null,
  does: null,
  because: [],
  goal: [],
  hints: [],
  solution: null,
});

function beginStep(draft: Draft, line: number): void {
  const step = emptyStep(line);
  partOf(draft, '---').steps.push(step);
  draft.into = step.text;
}

function beginPart(draft: Draft, { text, begin, line }: Segment): void {
  const heading = takeName(withoutEnd(text), draft.names.steps);
  draft.parts.push({ title: heading.text.slice(begin), line, world: null, steps: [] });
  beginStep(draft, line);
  stepOf(draft, '##').name = heading.name;
}

function nameStep(draft: Draft, text: string): void {
  const step = stepOf(draft, 'the name of a step');
  if (step.name !== null) throw new Wrong(1, 'a step has one name; --- begins another step');
  step.name = takeName(text, draft.names.steps).name;
  if (step.name === null) throw new Wrong(1, 'expected a name of a-z, 0-9 and -, such as {#kill-n1}');
}

function headStep(step: OpenStep, text: string): void {
  if (step.headline !== null) throw new Wrong(1, 'a step has one headline; --- begins another step');
  step.headline = text || null;
}

function partOf({ parts }: Draft, marker: string): OpenPart {
  const part = parts.at(-1);
  if (!part) throw new Wrong(1, `expected a world before ${marker}: a block that begins with \`\`\`world`);
  return part;
}

function stepOf(draft: Draft, marker: string): OpenStep {
  const step = partOf(draft, marker).steps.at(-1);
  if (!step) throw new Wrong(1, `expected a step before ${marker}`);
  return step;
}

function readSegment(draft: Draft, segment: Segment): void {
  const { marker, text, begin, line, lines } = segment;
  const words = text.slice(begin);
  const { open } = draft;
  draft.open = null;
  switch (marker) {
    case 'title':
      return readTitle(draft, words, begin);
    case 'part':
      return beginPart(draft, segment);
    case 'name':
      return nameStep(draft, text);
    case 'headline':
      return headStep(stepOf(draft, 'headline:'), words);
    case 'follow':
      stepOf(draft, 'follow:').follows = words.slice(1, -1);
      return;
    case 'rule':
      return beginStep(draft, UNKNOWN);
    case 'question':
      return ask(stepOf(draft, '?'), words);
    case 'hint': {
      const { hints } = stepOf(draft, 'hint:');
      for (const hint of words.split(/(?<!\s)\s+hint:\s*/i)) hints.push(hint);
      draft.open = { into: hints, indent: indentOf(lines[0]), nextLine: line + lines.length };
      return;
    }
    case 'comment': {
      const rest = text.slice(text.indexOf('-->') + '-->'.length);
      if (rest === '') draft.open = open;
      else draft.into.push(COMMENT + rest);
      return;
    }
    case 'bullet':
    case 'number':
      if (isAsking(draft) || (marker === 'bullet' && ANSWER.test(words)))
        return answer(stepOf(draft, 'an answer'), segment, draft.names.answers);
      break;
    case 'why':
      if (isAsking(draft)) return explain(stepOf(draft, 'why:').question, text, words);
      break;
    case 'fence': {
      const [, , name = '', label = ''] = FENCE.exec(text.slice(0, begin)) ?? [];
      if (isBlockName(name.toLowerCase(), label)) return readBlock(draft, segment, name.toLowerCase(), label);
      break;
    }
    default:
      if (/^#+[^\s#]|^###/.test(text))
        throw new Wrong(1, 'expected # and a space before the title, or ## and a space before a part');
  }
  addProse(draft, segment, open);
}

/** Stays before the text that follows a comment on its line. Such a line alone makes no step. */
const COMMENT = '<!---->';

/** A list item that ends with a fact is a misplaced answer. A hash tag such as {user} is no fact. */
const ANSWER = /\{\s*(?:[ns]\d+ |[\w-]+ *[=!<>])[^{}]*\}(?: \{#[\w-]+\})?$/;

const indentOf = (line = ''): number => line.length - line.trimStart().length;

/** A blank line ends a hint. Other passages go on until the next marker. */
function addProse(draft: Draft, { marker, line, lines }: Segment, open: Passage | null): void {
  const isAdjacent = open?.nextLine === line;
  const continued = isAdjacent || open?.into === draft.into ? open : null;
  const { into, indent } = continued ?? { into: draft.into, indent: indentOf(lines[0]) };
  const text = lines.map((each) => each.slice(Math.min(indent, indentOf(each)))).join('\n');
  const before = continued ? `${into.pop()}${isAdjacent ? '\n' : '\n\n'}` : '';
  const isItem = marker === 'bullet' || marker === 'number'; // word processors have their own bullets and spaces
  into.push(before + (isItem ? text.replace(/(?<=\S)\s/, ' ').replace(/^(\s*)•/, '$1-') : text));
  draft.open = { into, indent, nextLine: line + lines.length };
}

/** Also with a typo, which must not pass as a code block. Many languages are one letter from `do`, but have no label. */
function isBlockName(name: string, label: string): boolean {
  if (name === 'do') return true;
  const typos = shortened(name.slice(0, 20));
  return blockNames.some(
    (known) =>
      (known !== 'do' || /^[^={]+$/.test(label)) && shortened(known).some((each) => typos.includes(each)),
  );
}

/** The word without each of its letters in turn, and whole. */
const shortened = (word: string): readonly string[] =>
  Array.from({ length: word.length + 1 }, (_, i) => word.slice(0, i) + word.slice(i + 1));

function isAsking({ parts }: Draft): boolean {
  const step = parts.at(-1)?.steps.at(-1);
  return step?.question != null && step.does === null;
}

/** A heading may end with # signs. */
const withoutEnd = (text: string): string => text.replace(/(?<!\s)\s+#+$/, '');

function readTitle(draft: Draft, text: string, begin: number): void {
  if (draft.title !== '') throw new Wrong(1, 'a lesson has one title; ## begins a part');
  const words = withoutEnd(text);
  const length =
    /[(（]\s*(\d{1,3})\s*(?:minutes?|min|분)(?:,\s*(?:version|버전)\s*([1-9]\d{0,2}))?\s*[)）]$/i.exec(words);
  const title = words.slice(0, length?.index ?? 0).trimEnd();
  if (title === '')
    throw new Wrong(begin + words.length + 1, 'expected a title, and its length at the end: (8 minutes)');
  draft.title = title;
  draft.minutes = Number(length?.[1]);
  draft.version = Number(length?.[2] ?? 1);
}

function ask(step: OpenStep, text: string): void {
  if (step.question) throw new Wrong(1, 'a step has one question; --- begins another step');
  if (step.does) throw new Wrong(1, 'a question comes before its do block');
  step.question = { text, answers: [] };
}

function readBlock(draft: Draft, { line, lines }: Segment, name: string, label: string): void {
  if (!blockNames.includes(name))
    throw new Wrong(1, `expected world, do, goal or solution after \`\`\`, not ${name}`);
  const block = { line: line + 1, lines: withEnd(lines.slice(1, -1).map((each) => each.trimEnd())) };
  if (name === 'world') return readWorld(draft, block);
  const step = stepOf(draft, `\`\`\`${name}`);
  if (name === 'do') {
    if (step.does) throw new Wrong(1, 'a step has one do block; --- begins another step');
    step.does = { ...block, label: label || null };
    draft.into = step.because;
  } else if (name === 'goal') for (const fact of readGoal(block)) step.goal.push(fact);
  else step.solution = block;
}

/** What `hashslot run` has written into a block ends with it. */
const withEnd = (lines: readonly string[]): readonly string[] =>
  lines.some((line) => line.trimEnd() === '----') ? [...lines, ''] : lines;

function readWorld(draft: Draft, block: Block): void {
  const part = draft.parts.at(-1);
  if (part && (part.world || part.steps.length > 1 || part.steps[0]?.does))
    throw new Wrong(1, 'a part begins with its world; ## begins another part');
  if (part) {
    part.world = block;
    return;
  }
  draft.parts.push({ title: null, line: block.line, world: block, steps: [] });
  beginStep(draft, UNKNOWN);
}

/** Facts are on lines of their own, or with commas between them; a comma may also be in a number. */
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

function finish({ title, minutes, version, summary, parts }: Draft, definitions: string): Lesson {
  if (title === '') throw wrongAt(1, 'expected a title: # Acknowledged, then lost (8 minutes)');
  let world: Block | null = null;
  const read: Part[] = [];
  for (const part of parts) {
    world = part.world ?? world;
    if (world === null) throw wrongAt(part.line, 'expected a world: a block that begins with ```world');
    read.push({ title: part.title, world, steps: part.steps.filter(hasContent).map(finishStep) });
    if (part.world) check(part.world, []);
  }
  if (read.length === 0) throw wrongAt(1, 'expected a world: a block that begins with ```world');
  for (const { does, challenge } of read.flatMap(({ steps }) => steps)) {
    if (does) check(does);
    if (challenge) check(challenge.solution);
  }
  return { title, minutes, version, summary: summary.join('\n\n'), definitions, parts: read };
}

const wrongAt = (line: number, message: string): WrongLine => new WrongLine(line, 1, message);

const hasContent = ({ text, question, does, goal, hints, solution }: OpenStep): boolean =>
  text.some((each) => !each.startsWith(COMMENT)) ||
  goal.length + hints.length > 0 ||
  question !== null ||
  does !== null ||
  solution !== null;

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
