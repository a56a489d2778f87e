// Reads a lesson: Markdown with a few markers of its own. A wrong line is a Mistake with its number. Source: docs/reference/lessons.md.
import { linesOf } from '../../runs/transcript/index.ts';
import type { Mistake } from '../../runs/transcript/index.ts';
import { TranscriptSyntaxError } from '../../runs/transcript/script.ts';
import { answer, deadEnd, explain, factsIn } from './answers.ts';
import { readButtons } from './buttons.ts';
import { COMMENT, finish } from './draft.ts';
import type { Draft, OpenPart, OpenStep, Passage } from './draft.ts';
import type { Block, Lesson, WrittenFact } from '../lesson.ts';
import { readFaults, readLimits, rejectLimits } from './level.ts';
import { definitionsIn } from './markdown.ts';
import { takeName } from './names.ts';
import { FENCE, WrongLine, blockNames, positionOf, segmentsOf } from './outline.ts';
import type { Segment } from './outline.ts';
import { readMoves } from './puzzle.ts';
import { parseRotation } from '../play/rotate.ts';

/** The most characters of a lesson: four hundred times as many as a long one has. */
export const MAX_LESSON_LENGTH = 1_000_000;

/** Matches zero-width spaces and joiners, which web pages put between words. */
const NO_WIDTH = /[\u200b\u2060]/g;

/** Parses a lesson, or returns its first mistake. Lines and columns count from 1. */
export function parseLesson(text: string): Lesson | Mistake {
  if (text.length > MAX_LESSON_LENGTH)
    return { line: 1, column: 1, message: `expected a lesson of at most ${MAX_LESSON_LENGTH} characters` };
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
    const segments = segmentsOf(lines);
    const beforeEvents = segmentsBeforeEvents(segments);
    for (const segment of segments) {
      const step = draft.parts.at(-1)?.steps.at(-1);
      if (step?.line === UNKNOWN && segment.marker !== 'comment') step.line = segment.line;
      if (step) step.hasEvent ||= beforeEvents.has(segment);
      readWithPosition(draft, segment);
    }
    return finish(draft, definitionsIn(lines.join('\n')));
  } catch (wrong) {
    if (wrong instanceof WrongLine) return wrong.mistake;
    throw wrong;
  }
}

/** Returns the segments that a do block follows in the same step. */
function segmentsBeforeEvents(segments: readonly Segment[]): ReadonlySet<Segment> {
  let isBefore = false;
  return new Set(
    segments.toReversed().filter(({ marker, text }) => {
      if (marker === 'rule' || marker === 'part') isBefore = false;
      else if (marker === 'fence') isBefore ||= /^[`~]+\s*do\b/i.test(text);
      return isBefore;
    }),
  );
}

function readWithPosition(draft: Draft, segment: Segment): void {
  try {
    readSegment(draft, segment);
  } catch (wrong) {
    if (!(wrong instanceof TranscriptSyntaxError)) throw wrong;
    const { line, column } = positionOf(segment, wrong.column);
    throw new WrongLine(line, column, wrong.message);
  }
}

/** The placeholder for the line number of a step that has no content yet. */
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
  buttons: [],
  deadEnds: [],
  puzzle: null,
  faults: null,
  limits: [],
  hasEvent: false,
});

function beginStep(draft: Draft, line: number): void {
  const step = emptyStep(line);
  const { steps } = partOf(draft, '---');
  const { view } = steps.at(-1) ?? draft;
  if (view) step.view = view;
  steps.push(step);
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
  if (step.name !== null) throw new TranscriptSyntaxError(1, 'a step has one name; --- begins another step');
  step.name = takeName(text, draft.names.steps).name;
  if (step.name === null)
    throw new TranscriptSyntaxError(1, 'expected a name of a-z, 0-9 and -, such as {#kill-n1}');
}

function headStep(step: OpenStep, text: string): void {
  const field = step.does ? 'outcome' : 'headline';
  if (step[field])
    throw new TranscriptSyntaxError(1, 'a step has one headline before its do block, and one after it');
  if (text !== '') step[field] = text;
}

function readSetting(step: OpenStep, segment: Segment): void {
  const { marker, text, begin } = segment;
  const words = text.slice(begin);
  if (marker === 'headline') headStep(step, words);
  else if (marker === 'follow') step.follows = words.slice(1, -1);
  else if (marker === 'story') step.hidesStory = true;
  else if (marker === 'mesh') step.hasMesh = true;
  else if (marker === 'compare') step.showsModulo = true;
  else if (marker === 'slider') step.hasSlider = true;
  else if (marker === 'stuck') step.deadEnds.push(deadEnd(segment));
  else if (marker === 'moves') step.puzzle = readMoves(segment);
  else if (marker === 'faults') step.faults = readFaults(segment);
  else if (marker === 'chips') step.chips = [...(step.chips ?? []), ...chipsIn(segment)];
  else for (const button of readButtons(segment)) step.buttons.push(button);
}

function readView(draft: Draft, name: string): void {
  if (name === 'card') stepOf(draft, 'view:').isCard = true;
  else if (name === 'sequence') stepOf(draft, 'view:').isSequence = true;
  else
    (draft.parts.length === 0 ? draft : stepOf(draft, 'view:')).view =
      name === 'shards' || name === 'flow' ? name : undefined;
}

function chipsIn({ text, begin }: Segment): readonly string[] {
  const words = text.slice(begin);
  if (!/^(?:`[^`]+`[\s,]*)+$/.test(words))
    throw new TranscriptSyntaxError(begin + 1, 'expected commands as code, such as `DBSIZE`, `GET …`');
  return [...words.matchAll(/`([^`]+)`/g)].map(([, code = '']) => code);
}

function readRotation(draft: Draft, words: string, begin: number): void {
  if (draft.rotation) throw new TranscriptSyntaxError(1, 'a lesson has one rotate:');
  draft.rotation = parseRotation(words, begin);
}

function readHints(draft: Draft, { text, begin, line, lines }: Segment): void {
  const { hints } = stepOf(draft, 'hint:');
  for (const hint of text.slice(begin).split(/(?<!\s)\s+hint:\s*/i)) hints.push(hint);
  draft.open = { into: hints, indent: indentOf(lines[0]), nextLine: line + lines.length };
}

function partOf({ parts }: Draft, marker: string): OpenPart {
  const part = parts.at(-1);
  if (!part)
    throw new TranscriptSyntaxError(
      1,
      `expected a world before ${marker}: a block that begins with \`\`\`world`,
    );
  return part;
}

function stepOf(draft: Draft, marker: string): OpenStep {
  const step = partOf(draft, marker).steps.at(-1);
  if (!step) throw new TranscriptSyntaxError(1, `expected a step before ${marker}`);
  return step;
}

function readSegment(draft: Draft, segment: Segment): void {
  const { marker, text, begin } = segment;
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
    case 'rotate':
      return readRotation(draft, words, begin);
    case 'view':
      return readView(draft, words);
    case 'style':
      draft.isTour = true;
      return;
    case 'headline':
    case 'follow':
    case 'mesh':
    case 'compare':
    case 'story':
    case 'slider':
    case 'buttons':
    case 'chips':
    case 'moves':
    case 'faults':
      return readSetting(stepOf(draft, `${marker}:`), segment);
    case 'stuck':
      if (text.endsWith('}')) return readSetting(stepOf(draft, 'stuck:'), segment);
      break;
    case 'rule':
      return beginStep(draft, UNKNOWN);
    case 'question':
      return ask(stepOf(draft, '?'), words, segment.line);
    case 'hint':
      return readHints(draft, segment);
    case 'comment':
      return skipComment(draft, text, open);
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
      rejectMalformedHeading(text);
  }
  addProse(draft, segment, open);
}

function rejectMalformedHeading(text: string): void {
  if (/^#+[^\s#]|^###/.test(text))
    throw new TranscriptSyntaxError(
      1,
      'expected # and a space before the title, or ## and a space before a part',
    );
}

function skipComment(draft: Draft, text: string, open: Passage | null): void {
  const rest = text.slice(text.indexOf('-->') + '-->'.length);
  if (rest === '') draft.open = open;
  else draft.into.push(COMMENT + rest);
}

/**
 * Matches a list item that ends with a fact, and so is a misplaced answer. A hash tag such as {user} is no
 * fact.
 */
const ANSWER = /\{\s*(?:[ns]\d+ |[\w-]+ *[=!<>])[^{}]*\}(?: \{#[\w-]+\})?$/;

const indentOf = (line = ''): number => line.length - line.trimStart().length;

/**
 * Adds a segment to the open passage, or begins a new one. A blank line ends a hint; other passages go on
 * until the next marker.
 */
function addProse(draft: Draft, { marker, line, lines }: Segment, open: Passage | null): void {
  const step = draft.parts.at(-1)?.steps.at(-1);
  if (step?.question?.answers.length && !step.hasEvent) draft.into = step.because; // below a question of knowledge
  const isAdjacent = open?.nextLine === line;
  const continued = isAdjacent || open?.into === draft.into ? open : null;
  const { into, indent } = continued ?? { into: draft.into, indent: indentOf(lines[0]) };
  const text = lines.map((each) => each.slice(Math.min(indent, indentOf(each)))).join('\n');
  const before = continued ? `${into.pop()}${isAdjacent ? '\n' : '\n\n'}` : '';
  const isItem = marker === 'bullet' || marker === 'number'; // word processors have their own bullets and spaces
  into.push(before + (isItem ? text.replace(/(?<=\S)\s/, ' ').replace(/^(\s*)•/, '$1-') : text));
  draft.open = { into, indent, nextLine: line + lines.length };
}

/**
 * Whether a fence names one of our blocks, even with a typo, which must not pass as a code block. Many
 * languages are one letter from `do`, but have no label.
 */
function isBlockName(name: string, label: string): boolean {
  if (name === 'do') return true;
  const typos = shortened(name.slice(0, 20));
  return blockNames.some(
    (known) =>
      (known !== 'do' || /^[^={]+$/.test(label)) && shortened(known).some((each) => typos.includes(each)),
  );
}

/** Returns every spelling of a word with one letter left out, and the word itself. */
const shortened = (word: string): readonly string[] =>
  Array.from({ length: word.length + 1 }, (_, i) => word.slice(0, i) + word.slice(i + 1));

function isAsking({ parts, into }: Draft): boolean {
  const step = parts.at(-1)?.steps.at(-1);
  return step?.question != null && into !== step.because;
}

/** Removes the # signs with which a heading may end. */
const withoutEnd = (text: string): string => text.replace(/(?<!\s)\s+#+$/, '');

function readTitle(draft: Draft, text: string, begin: number): void {
  if (draft.title !== '') throw new TranscriptSyntaxError(1, 'a lesson has one title; ## begins a part');
  const words = withoutEnd(text);
  const length =
    /[(（]\s*(\d{1,3})\s*(?:minutes?|min|분)(?:,\s*(?:version|버전)\s*([1-9]\d{0,2}))?\s*[)）]$/i.exec(words);
  const title = words.slice(0, length?.index ?? 0).trimEnd();
  if (title === '')
    throw new TranscriptSyntaxError(
      begin + words.length + 1,
      'expected a title, and its length at the end: (8 minutes)',
    );
  draft.title = title;
  draft.minutes = Number(length?.[1]);
  draft.version = Number(length?.[2] ?? 1);
}

function ask(step: OpenStep, text: string, line: number): void {
  if (step.question) throw new TranscriptSyntaxError(1, 'a step has one question; --- begins another step');
  if (step.does) throw new TranscriptSyntaxError(1, 'a question comes before its do block');
  step.question = { text, line, answers: [] };
}

function readBlock(draft: Draft, { line, lines }: Segment, name: string, label: string): void {
  if (!blockNames.includes(name))
    throw new TranscriptSyntaxError(1, `expected world, do, goal or solution after \`\`\`, not ${name}`);
  const block = { line: line + 1, lines: withEnd(lines.slice(1, -1).map((each) => each.trimEnd())) };
  if (name === 'world') return readWorld(draft, block);
  const step = stepOf(draft, `\`\`\`${name}`);
  if (name === 'do') {
    if (step.does) throw new TranscriptSyntaxError(1, 'a step has one do block; --- begins another step');
    step.does = { ...block, label: label || null };
    draft.into = step.because;
  } else if (name === 'goal' && step.faults)
    step.limits = [...step.limits, ...readLimits(block, step.faults)];
  else if (name === 'goal') for (const fact of readGoal(block)) step.goal.push(fact);
  else {
    step.solution = block;
    if (step.puzzle ?? step.faults) draft.into = step.because;
  }
}

/** Adds a blank line to a block with results of `hashslot run`, so that these end with the block. */
const withEnd = (lines: readonly string[]): readonly string[] =>
  lines.some((line) => line.trimEnd() === '----') ? [...lines, ''] : lines;

function readWorld(draft: Draft, block: Block): void {
  const part = draft.parts.at(-1);
  if (part && (part.world || part.steps.length > 1 || part.steps[0]?.does))
    throw new TranscriptSyntaxError(1, 'a part begins with its world; ## begins another part');
  if (part) {
    part.world = block;
    return;
  }
  draft.parts.push({ title: null, line: block.line, world: block, steps: [] });
  beginStep(draft, UNKNOWN);
}

function readGoal({ line, lines }: Block): readonly WrittenFact[] {
  rejectLimits({ line, lines });
  return lines.flatMap((text, i) => {
    try {
      return factsIn(text, 0, (column) => ({ line: line + i, column }));
    } catch (wrong) {
      throw wrong instanceof TranscriptSyntaxError
        ? new WrongLine(line + i, wrong.column, wrong.message)
        : wrong;
    }
  });
}
