// On a phone, what is read or typed, such as the advice in an outage, gets the place of the ring, and a new verdict or a run gets it back. A fix is long, so it
// moves to the top of the column on every screen.
import { useEffect } from 'react';
import type { RefObject } from 'react';
import { useYours } from './state';
import { setDrawer } from '../../store/drawer';

export function useRoom(column: RefObject<HTMLElement | null>): void {
  const isReading = useYours(
    ({ pasting, tab, audit }) => pasting !== null || tab !== 'losses' || audit?.verdict.type === 'downNow',
  );
  const text = useYours((state) => state.text);
  const isPreparing = useYours((state) => state.isPreparing);
  useEffect(() => {
    if (isPreparing) setDrawer(false);
  }, [isPreparing]);
  useEffect(() => {
    setDrawer(isReading);
    return () => setDrawer(false);
  }, [isReading, text]);
  useEffect(() => {
    const element = column.current;
    const onClick = ({ target }: MouseEvent): void => {
      const opened = target instanceof Element && target.closest('[aria-expanded="false"]');
      const isDrawer = element?.closest('.panels')?.querySelector('.grip')?.clientHeight;
      if (!opened || !(isDrawer || opened.closest('.yours-fix'))) return;
      if (isDrawer) setDrawer(true);
      requestAnimationFrame(() => opened.scrollIntoView({ block: 'start' }));
    };
    element?.addEventListener('click', onClick);
    return () => element?.removeEventListener('click', onClick);
  }, [column]);
}
