// Whether the page has a guide and the Settings tab, whose settings that tab shows, and which choices there
// have not been applied.
import { create } from 'zustand';
import { ALL_SERVERS } from '../../../engine/names.ts';
import type { SettingName, SettingValues } from '../../../i18n/texts/stage/menus.ts';
import { defaultPanelOf, openPanelOf, useStore } from '../index.ts';
import { auditHistoryEntries } from '../saving/auditHistory.ts';
import { session } from '../connection/session.ts';

/**
 * Whether the page suggests what to do next. False during a lesson step and while a pasted verdict is
 * shown, since both lead the user themselves.
 */
export const useHasGuide = (): boolean =>
  useStore(({ opened, verdict }) => defaultPanelOf(opened?.world) === 'story' && !verdict?.isPasted);

/** Whether What if is open beside the user's own run. The stage then suggests nothing. */
export const useIsAskingWhatIf = (): boolean =>
  useStore(
    ({ opened, settings }) =>
      openPanelOf(settings) === 'yours' && !(opened && auditHistoryEntries.has(opened.world.timeline)),
  );

/**
 * Whether the Settings tab is shown. It is hidden where `useHasGuide` is false, and in the lab, whose servers
 * read the user's configuration files instead.
 */
export function useHasSettings(): boolean {
  const isLab = useStore(({ run }) => run?.config.lab === true);
  return useHasGuide() && !isLab;
}

const useSettingsTab = create(() => ({
  target: ALL_SERVERS,
  run: undefined as number | undefined,
  isForClient: false,
  pending: [] as readonly PendingSetting[],
}));

/** Makes the Settings tab show one server, or `ALL_SERVERS`, until another run opens. */
export const chooseSettingsTarget = (target: string, isForClient = false): void =>
  useSettingsTab.setState({ target, run: useStore.getState().run?.number, isForClient });

/** Whether the tab has yet to scroll to the client's rows. */
export const useIsForClient = (): boolean => useSettingsTab(({ isForClient }) => isForClient);

export function useSettingsTarget(): string {
  const { target, run } = useSettingsTab();
  return useStore((state) => (state.run?.number === run ? target : ALL_SERVERS));
}

/** The target of a choice for the second of two compared worlds. */
export const SIDE_B = 'B';

export interface SettingChoice {
  readonly name: SettingName;
  readonly values: SettingValues;
}

/** A value that the user has chosen for a setting, but has not applied. */
interface PendingSetting extends SettingChoice {
  readonly run: number | undefined;
  readonly target: string;
}

/** Keeps a choice until it is applied or another run opens, also while the tab is hidden. Null drops it. */
export function setPendingSetting(target: string, name: SettingName, values: SettingValues | null): void {
  const run = session.front?.run;
  const others = useSettingsTab
    .getState()
    .pending.filter((each) => each.run === run && (each.target !== target || each.name !== name));
  useSettingsTab.setState({ pending: values ? [...others, { run, target, name, values }] : others });
}

/** Calls `reopen`, and hands the pending choices on to the run that it opens. */
export function keepingPendingSettings(reopen: () => void): void {
  const kept = useSettingsTab.getState().pending.filter(({ run }) => run === session.front?.run);
  reopen();
  useSettingsTab.setState({ pending: kept.map((each) => ({ ...each, run: session.front?.run })) });
}

/** Returns the choices of this run that have not been applied, the latest last. */
export function usePendingSettings(): readonly PendingSetting[] {
  const run = useStore((state) => state.run?.number);
  return useSettingsTab(({ pending }) => pending).filter((each) => each.run === run);
}
