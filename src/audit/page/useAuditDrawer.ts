// A hook that makes room for the audit panel. On a phone, it pulls the drawer over the stage while the user
// types or reads, such as advice in an outage. A new verdict or a run lowers it again. An expanded fix is
// long, so it scrolls to the top on every screen.
import { useEffect } from 'react';
import type { RefObject } from 'react';
import { useYourCluster } from './state.ts';
import { setDrawerTall } from '../../web/store/page/drawer.ts';

export function useAuditDrawer(column: RefObject<HTMLElement | null>): void {
  const needsDrawer = useYourCluster(
    ({ pasting, tab, audit }) =>
      pasting !== null ||
      tab !== 'losses' ||
      (audit?.verdict.type === 'downNow' && !audit.model.topology.isSimulated),
  );
  const text = useYourCluster((state) => state.text);
  const isPreparing = useYourCluster((state) => state.isPreparing);
  useEffect(() => {
    if (isPreparing) setDrawerTall(false);
  }, [isPreparing]);
  useEffect(() => {
    setDrawerTall(needsDrawer);
    return () => setDrawerTall(false);
  }, [needsDrawer, text]);
  useEffect(() => {
    const element = column.current;
    const onClick = ({ target }: MouseEvent): void => {
      const toggle = target instanceof Element && target.closest('[aria-expanded="false"]');
      const isDrawer = element?.closest('.panels')?.querySelector('.grip')?.clientHeight;
      if (!toggle || !(isDrawer || toggle.closest('.yours-fix'))) return;
      if (isDrawer) setDrawerTall(true);
      requestAnimationFrame(() => toggle.scrollIntoView({ block: 'start' }));
    };
    element?.addEventListener('click', onClick);
    return () => element?.removeEventListener('click', onClick);
  }, [column]);
}
