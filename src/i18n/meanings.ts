// What a term of the glossary means for the versions of a run. Pure.
import { traitsOf, versionName } from '../engine/versions';
import type { Version } from '../engine/versions';
import type { GlossaryEntry } from './reading';

/** One text if the versions agree. Otherwise one for each, under its name. */
export function meaningsOf(
  { meaning, variant }: GlossaryEntry,
  present: readonly Version[],
): readonly string[] {
  const of = (version: Version): string =>
    variant && traitsOf({ version })[variant.trait] === variant.is ? variant.meaning : meaning;
  const distinct = [...new Set(present.map(of))];
  if (distinct.length > 1) return present.map((version) => `${versionName(version)}: ${of(version)}`);
  return [distinct[0] ?? meaning];
}
