// In which order the unit tests run: the longest first, so that no core is idle while another one finishes a long file. By itself, vitest
// goes by the size of the files, and the longest tests are written in a few lines.
import { statSync } from 'node:fs';
import { relative } from 'node:path';
import type { TestSequencer, TestSpecification } from 'vitest/node';
import { root } from '../install.mjs';

/** Each takes more than ten seconds. */
const longest = [
  'e2e/judges/claims/rareRuns.long.test.ts',
  'src/api/package.long.test.ts',
  'e2e/crossBrowser/journeys.long.test.ts',
  'e2e/redis/verdicts.long.test.ts',
  'e2e/judges/audit/audit.long.test.ts',
  'e2e/judges/sweep.long.test.ts',
  'e2e/redis/fix.long.test.ts',
  'src/node/cli/swarm/swarm.long.test.ts',
  'src/node/cli/study/study.long.test.ts',
  'src/lessons/lessons.long.test.ts',
  'e2e/redis/journey.long.test.ts',
  'src/runs/transcript/transcripts.test.ts',
  'src/node/cli/main.test.ts',
];

/** The smaller, the earlier. */
function place({ moduleId }: TestSpecification): number {
  const index = longest.indexOf(relative(root, moduleId).replaceAll('\\', '/'));
  return index < 0 ? -statSync(moduleId).size : index - Number.MAX_SAFE_INTEGER;
}

export class LongestFirst implements TestSequencer {
  sort(files: TestSpecification[]): TestSpecification[] {
    return files.toSorted((a, b) => place(a) - place(b) || 0);
  }

  /** All tests run on one machine. */
  shard(files: TestSpecification[]): TestSpecification[] {
    return files;
  }
}
