// The versions of a lesson, as the page needs them to store a place and to find it again.
import type { Versions } from '../places.ts';
import { versionsInBrief } from '../versionsInBrief.ts';

/** Returns the versions of a built-in lesson, with names only. Empty for any other name. */
export const versionNamesOf = (name: string): Versions =>
  versionsInBrief.filter(({ lesson }) => lesson === name);
