// Has the address of the page rewritten when another run is shown, or when the page is shown in another way.
import { useEffect } from 'react';
import { useStore } from '../../store';
import type { State } from '../../store';
import { writeAddress } from './address';

const hasSameAddress = (now: State, before: State): boolean =>
  now.opened === before.opened &&
  now.followed === before.followed &&
  now.view === before.view &&
  now.presenting === before.presenting &&
  now.settings.lang === before.settings.lang &&
  now.settings.theme === before.settings.theme;

export function AddressSync() {
  useEffect(
    () =>
      useStore.subscribe((now, before) => {
        if (before.opened && !hasSameAddress(now, before)) writeAddress(before);
      }),
    [],
  );
  return null;
}
