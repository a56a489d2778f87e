// A server's version as a text reports it. Boundary: versions.ts picks its rules.
import { parseRelease } from '../../engine/versions';
import type { Release } from '../../engine/versions';

/** Without whatever a provider has appended. '' if it is no release. */
export const plainRelease = (text: string | null): string =>
  /^(?:Redis|Valkey)(?: \d+(?:\.\d+){0,2})?/.exec(text ?? '')?.[0] ?? '';

export const releaseIn = (text: string | null): Release | null => parseRelease(plainRelease(text));
