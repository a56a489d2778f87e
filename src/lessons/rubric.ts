// One version of a lesson without its words: what is needed to mark work and to find a stored place again.
// Boundary: plain data. versions.jsonl has the rubric of every version of the built-in lessons.
import type { Lesson } from './lesson';

export interface Rubric {
  readonly version: number;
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
}

export const rubricOf = ({ version, parts }: Lesson): Rubric => ({
  version,
  parts: parts.map(({ world, steps }) => ({
    world: world.lines,
    steps: steps.map(({ name, does, question, challenge }) => ({
      name,
      ...(does && { does: does.lines }),
      ...(question && {
        answers: question.answers.map((one) => [one.name, one.isRight, one.fact?.text ?? null] as const),
      }),
      ...(challenge && { goal: challenge.goal.map(({ text }) => text) }),
    })),
  })),
});

export const stepsIn = (rubric: Rubric | undefined): readonly RubricStep[] =>
  rubric?.parts.flatMap(({ steps }) => steps) ?? [];
