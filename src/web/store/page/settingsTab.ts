// Whether the page has a guide and the Settings tab, and whose settings that tab shows.
import { create } from 'zustand';
import { ALL_SERVERS } from '../../../engine/names.ts';
import { defaultPanelOf, openPanelOf, useStore } from '../index.ts';
import { auditHistoryEntries } from '../saving/auditHistory.ts';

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
