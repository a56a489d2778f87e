// Reminds the user, outside the Settings tab, of a setting that was chosen but not applied.
import { beside, controls, front } from '../store/index.ts';
import {
  SIDE_B,
  chooseSettingsTarget,
  setPendingSetting,
  usePendingSettings,
} from '../store/page/settingsTab.ts';
import { updatePair } from '../store/runs/openRuns.ts';
import { Notice } from '../ui/notices/Notice.tsx';
import { useWords } from '../ui/words.tsx';

export function PendingSettingNotice() {
  const texts = useWords().menus.settings;
  const pending = usePendingSettings().at(-1);
  if (!pending) return null;
  const { target, name } = pending;
  function show(): void {
    updatePair({ chosen: target === SIDE_B ? beside : front });
    chooseSettingsTarget(target);
    controls.showPanel('settings');
    document.getElementById('tab-settings')?.focus();
  }
  return (
    <Notice text={texts.reminder(texts.names[name])} onClose={() => setPendingSetting(target, name, null)}>
      <button type="button" onClick={show}>
        {texts.showPending}
      </button>
    </Notice>
  );
}
