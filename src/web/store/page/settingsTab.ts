// Whether the page has a guide and the Settings tab, and whose settings that tab shows.
import { create } from 'zustand';
import { ALL_SERVERS } from '../../../engine/names';
import { defaultPanelOf, useStore } from '..';

/**
 * Whether the page suggests what to do next. False during a lesson step and while an audit's verdict is
 * shown, since both lead the user themselves.
 */
export const useHasGuide = (): boolean =>
  useStore(({ opened, verdict }) => defaultPanelOf(opened?.world) === 'story' && !verdict);

/**
 * Whether the Settings tab is shown. It is hidden where `useHasGuide` is false, and in the lab, whose servers
 * read the user's configuration files instead.
 */
export function useHasSettings(): boolean {
  const isLab = useStore(({ run }) => run?.config.lab === true);
  return useHasGuide() && !isLab;
}

const useChoice = create(() => ({ target: ALL_SERVERS, run: undefined as number | undefined }));

/** Makes the Settings tab show one server, or `ALL_SERVERS`, until another run opens. */
export const chooseSettingsTarget = (target: string): void =>
  useChoice.setState({ target, run: useStore.getState().run?.number });

export function useSettingsTarget(): string {
  const { target, run } = useChoice();
  return useStore((state) => (state.run?.number === run ? target : ALL_SERVERS));
}
