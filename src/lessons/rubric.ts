// One version of a lesson without its words: what is needed to mark work and to find a stored place again.
// Boundary: plain data. versions.jsonl has the rubric of every version of the built-in lessons.
import type { Lesson, Level } from './lesson.ts';
import { placesFor, rotate } from './play/rotate.ts';
import type { Rotation } from './play/rotate.ts';

export interface Rubric {
  readonly version: number;
  readonly rotation?: Rotation;
  readonly parts: readonly RubricPart[];
}

export interface RubricPart {
  readonly world: readonly string[];
  readonly steps: readonly RubricStep[];
}

export interface RubricStep {
  readonly name: string | null;
  readonly does?: readonly string[];
  readonly answers?: readonly (readonly [name: string | null, isRight: boolean, fact: string | null])[];
  readonly goal?: readonly string[];
  /** The moves of a puzzle. Links name them by their positions. */
  readonly moves?: readonly string[];
  readonly waitUs?: number;
  /** The rows of a level. Its goal then has limits, and not facts. */
  readonly faults?: Level['faults'];
}

export const rubricOf = ({ version, rotation, parts }: Lesson): Rubric => ({
  version,
  ...(rotation && { rotation }),
  parts: parts.map(({ world, steps }) => ({
    world: world.lines,
    steps: steps.map(({ name, does, question, challenge, level }) => ({
      name,
      ...(does && { does: does.lines }),
      ...(question && {
        answers: question.answers.map(
          (one) => [one.name, one.isRight, one.facts.map(({ text }) => text).join(', ') || null] as const,
        ),
      }),
      ...(challenge && { goal: challenge.goal.map(({ text }) => text) }),
      ...(level && { goal: level.goal.map(({ text }) => text), faults: level.faults }),
      ...(challenge?.puzzle && {
        moves: challenge.puzzle.moves.map(({ lines }) => lines.join('\n')),
        waitUs: challenge.puzzle.waitUs,
      }),
    })),
  })),
});

/** A part as the student with this seed had it. */
export const partFor = ({ rotation, parts }: Rubric, part: RubricPart, seed: number): RubricPart =>
  rotation ? rotate(part, rotation, placesFor(seed, parts[0]?.world ?? [])) : part;

/** Whether a part has a puzzle or a level, and so keeps the seed of its world whatever the student's number. */
export const hasFixedSeed = ({ steps }: RubricPart): boolean =>
  steps.some(({ moves, faults }) => moves ?? faults);

export const stepsIn = <Step>(
  rubric: { readonly parts: readonly { readonly steps: readonly Step[] }[] } | undefined,
): readonly Step[] => rubric?.parts.flatMap(({ steps }) => steps) ?? [];
