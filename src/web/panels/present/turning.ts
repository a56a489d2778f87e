// Navigates between topics in Present mode: forward at the end of a topic, and back with Page Up.
import type { PresetName } from '../../../i18n';
import { controls, frames, useStore } from '../../store';
import { openScenario } from '../act/openScenario';

type Opening = NonNullable<ReturnType<typeof controls.opened>>;

/** Maps a run that the clicker opened to the run that was open before, so that Page Up can return to it. */
const left = new WeakMap<object, Opening>();

export function turnTo(scenario: PresetName): void {
  const opening = controls.opened();
  const { strip } = useStore.getState();
  const at = frames.current()?.at ?? 0;
  openScenario(scenario);
  const { opened } = useStore.getState();
  if (opening && opened) left.set(opened, { ...opening, timeline: strip.actions, from: at });
}

export function turnBack(): void {
  const { opened } = useStore.getState();
  const before = opened && (frames.current()?.at ?? 0) <= opened.world.from && left.get(opened);
  if (before) controls.open(before);
  else controls.skip(true);
}
