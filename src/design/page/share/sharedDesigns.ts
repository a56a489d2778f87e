// Designs as the run that a link holds, with or without what is private in them.
import { nameless } from '../../../runs/privacy/nameless.ts';
import { withoutPasswords } from '../../../runs/privacy/passwords/run.ts';
import { hasNames } from '../../../runs/privacy/privateNames.ts';
import { printLink } from '../../../runs/share/codec.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { runOf } from '../../../runs/urls/address.ts';
import { DESIGN } from '../../../runs/urls/query.ts';
import type { Design } from '../../design.ts';
import { worldOf } from '../../world.ts';

const PAUSED = { playing: false, speed: 1, director: true, selection: null, panels: [] };

/** Returns a run without actions, with a second design as its `beside`. Null if a design cannot run. */
export function runOfDesigns(designs: readonly Design[]): SharedRun | null {
  const [first, beside] = designs.map((design) => {
    const world = worldOf(design);
    return world && runOf({ ...world, timeline: [], from: 0, preset: null }, PAUSED);
  });
  return first && beside !== null ? { ...first, ...(beside && { beside }) } : null;
}

export const sidesOf = ({ beside, ...first }: SharedRun): readonly SharedRun[] =>
  beside ? [first, beside] : [first];

export const withoutNames = (run: SharedRun): SharedRun => (hasNames(run) ? nameless(run) : run);

export const anonymized = (run: SharedRun): SharedRun => withoutNames(withoutPasswords(run));

/** Returns the URL that opens a run on the board or another `page`, or null if it is too large for a link. */
export async function designUrlOf(
  run: SharedRun,
  page = `${location.href.split(/[?#]/)[0]}?${DESIGN}`,
): Promise<string | null> {
  const link = await printLink(run);
  return link && `${page}#${link}`;
}
