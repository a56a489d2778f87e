// The names of the steps and answers in every version of the built-in lessons.
// Boundary: the site's build replaces this file with its value (scripts/vite/firstScreen.ts), so that the tour starts
// without the rest of versions.jsonl.
import { stepsIn } from './rubric.ts';
import { recordedVersions } from './versions.ts';

interface NamedStep {
  readonly name: string | null;
  readonly answers?: readonly (readonly [name: string | null, ...rest: unknown[]])[];
}

/** As much of a rubric as it takes to find a stored place again. */
export interface VersionNames {
  readonly parts: readonly { readonly steps: readonly NamedStep[] }[];
}

export const versionsInBrief: readonly (VersionNames & { readonly lesson: string })[] = recordedVersions.map(
  (version) => {
    const steps = stepsIn(version).map(({ name, answers }) => ({
      name,
      ...(answers && { answers: answers.map(([answer]) => [answer] as const) }),
    }));
    return { lesson: version.lesson, parts: [{ steps }] };
  },
);
