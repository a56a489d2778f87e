// Has the address of the page rewritten when another run is shown, or when the page is shown in another way.
import { useEffect } from 'react';
import { later, useStore } from '../../store';
import type { State } from '../../store';

const load = () => import('.');

const isTold = (now: State, before: State): boolean =>
  now.opened === before.opened &&
  now.presenting === before.presenting &&
  now.settings.lang === before.settings.lang &&
  now.settings.theme === before.settings.theme;

export function Address() {
  useEffect(
    () =>
      useStore.subscribe((now, before) => {
        if (before.opened && !isTold(now, before)) void later(load).then(({ tell }) => tell(before));
      }),
    [],
  );
  return null;
}
