// Opens a scenario of the catalogue and plays it. In Present it stays paused until the first press.
import type { PresetName } from '../../../i18n/index.ts';
import { controls, openPanelOf, useStore } from '../../store/index.ts';
import { clearStage } from '../../store/page/clearStage.ts';

export function openScenario(name: PresetName): void {
  const { settings, presenting } = useStore.getState();
  clearStage();
  if (openPanelOf(settings) !== 'terminal') controls.showPanel('story');
  controls.openPreset(name);
  if (presenting) controls.pause();
  else controls.play();
}
