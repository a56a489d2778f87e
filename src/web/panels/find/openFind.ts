// Opens a setting or a tool that the field's list has found.
import { importDesignEntrances } from '../../../design/page/lazy.ts';
import { ALL_SERVERS } from '../../../engine/names.ts';
import type { SettingName } from '../../../i18n/texts/stage/menus.ts';
import type { OfferContext } from '../../../offers/actions/offer.ts';
import { isReplica } from '../../../offers/actions/offer.ts';
import { clientSettingsIn, settingsIn } from '../../../offers/menus/settings.ts';
import type { ToolName } from '../../../search/finds.ts';
import { controls, lazyImport, loadFailureReporter, useStore } from '../../store/index.ts';
import { chooseSettingsTarget } from '../../store/page/settingsTab.ts';
import type { DialogName } from '../../ui/dialogs/dialogs.tsx';

/** Scrolls to a setting and focuses its value, as soon as the tab has drawn it, unless the user goes on before. */
function focusSetting(name: SettingName): void {
  const waiting = new AbortController();
  function attempt(): void {
    const row = document.querySelector(`[data-setting="${name}"]`);
    if (!row || waiting.signal.aborted) return;
    waiting.abort();
    row.scrollIntoView({ block: 'center' });
    const value =
      row.querySelector<HTMLElement>('input:checked') ?? row.querySelector('input, select, button');
    if (value instanceof HTMLElement) value.focus({ preventScroll: true });
  }
  const observer = new MutationObserver(attempt);
  observer.observe(document.body, { childList: true, subtree: true });
  waiting.signal.addEventListener('abort', () => observer.disconnect());
  for (const type of ['pointerdown', 'keydown'])
    addEventListener(type, () => waiting.abort(), { capture: true, signal: waiting.signal });
  requestAnimationFrame(attempt);
}

/** Opens Settings at one setting. One that only a single server has is shown for the selected one, or a replica. */
export function openSetting(name: SettingName, context: OfferContext): void {
  const { servers } = context;
  const isOfAll = [...settingsIn(context), ...clientSettingsIn(context)].includes(name);
  const server =
    servers.find((each) => each.name === useStore.getState().selection) ?? servers.find(isReplica);
  chooseSettingsTarget(isOfAll || !server ? ALL_SERVERS : server.name);
  controls.showPanel('settings');
  focusSetting(name);
}

export function openTool(name: ToolName, openDialog: (name: DialogName) => void): void {
  if (name === 'share' || name === 'legend' || name === 'keys') openDialog(name);
  else if (name === 'present') controls.setPresenting(true);
  else if (name === 'designStage' || name === 'compareSentinelAndCluster')
    void lazyImport(importDesignEntrances, loadFailureReporter('part')).then((entrances) =>
      entrances[name](),
    );
  else controls.showPanel(name);
}
