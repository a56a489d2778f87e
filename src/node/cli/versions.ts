// The versions of the servers whose rules a result follows. Pure.
import { versionedIn } from '../../engine/config';
import { DEFAULT_VERSION, versionName, versionsAmong } from '../../engine/versions';
import type { Version } from '../../engine/versions';
import type { Script } from '../../runs/transcript';

/** Those with which servers begin, and those which they get later. */
export function versionsOfScript({ world, lines }: Script): readonly Version[] {
  const later = lines.flatMap(({ statement }) => {
    const action = statement && 'action' in statement ? statement.action : null;
    return action && 'version' in action && action.version ? { version: action.version } : [];
  });
  return versionsAmong([...versionedIn(world.config), ...later]);
}

/** Formats that are older than the versions stay as they were for such a run. */
export const isDefault = (versions: readonly Version[]): boolean =>
  versions.every((version) => version === DEFAULT_VERSION);

export const namesOf = (versions: readonly Version[]): string => versions.map(versionName).join(' + ');
