// Reminds the user, outside the Settings tab, of a setting that was chosen but not applied.
import { controls } from '../store';
import { chooseSettingsTarget, setPendingSetting, usePendingSettings } from '../store/page/settingsTab';
import { Notice } from '../ui/Notice';
import { useWords } from '../ui/words';

export function PendingSettingNotice() {
  const texts = useWords().menus.settings;
  const pending = usePendingSettings().at(-1);
  if (!pending) return null;
  const { target, name } = pending;
  function show(): void {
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
