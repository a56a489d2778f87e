// Navigates between topics in Present mode: forward at the end of a topic, and back with Page Up.
import type { PresetName } from '../../../i18n';
import { controls, frames, useStore } from '../../store';
import { openScenario } from '../act/openScenario';

type RunToOpen = NonNullable<ReturnType<typeof controls.currentOpening>>;

/** Maps a run that the clicker opened to the run that was open before, so that Page Up can return to it. */
const previousRuns = new WeakMap<object, RunToOpen>();

export function openNextTopic(scenario: PresetName): void {
  const opening = controls.currentOpening();
  const { strip } = useStore.getState();
  const at = frames.current()?.at ?? 0;
  openScenario(scenario);
  const { opened } = useStore.getState();
  if (opening && opened) previousRuns.set(opened, { ...opening, timeline: strip.actions, from: at });
}

export function goBackOneStep(): void {
  const { opened } = useStore.getState();
  const before = opened && (frames.current()?.at ?? 0) <= opened.world.from && previousRuns.get(opened);
  if (before) controls.openNewRun(before);
  else controls.skip(true);
}
