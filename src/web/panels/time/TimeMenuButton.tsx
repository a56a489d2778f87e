// The "More" button at the right end of the time bar. It keeps its room even while it is hidden, so that
// nothing shifts.
import { Ellipsis } from 'lucide-react';
import { useLive, useStore } from '../../store/index.ts';
import { PopoverButton } from '../../ui/menu/PopoverButton.tsx';
import { hasActed } from './hasActed.ts';
import { useBarSize } from './barSize.ts';
import { lazyMenu } from '../../ui/menu/lazyMenu.tsx';
import { isZoomable } from './viewport.ts';
import { useTrackViewport } from './viewportStore.ts';
import { useWords } from '../../ui/words.tsx';

const TimeMenu = lazyMenu(() => import('./TimeMenu.tsx').then((module) => module.TimeMenu));

export function TimeMenuButton() {
  const size = useBarSize();
  const texts = useWords().time;
  const acted = useStore(hasActed);
  const branches = useStore(({ branches: { all } }) =>
    all.slice(1).some(({ own }) => own.length > 0) ? all.length : 1,
  );
  const playing = useStore((state) => state.playing);
  const isLongRun = useLive(({ end }) => isZoomable(end));
  const { whole } = useTrackViewport();
  const name = branches > 1 ? texts.versions(branches) : texts.more;
  return (
    <div className="time-end" data-of-use={size !== 'wide' || acted || !playing || isLongRun || !whole}>
      <PopoverButton
        isDialog
        className="icon quiet"
        name={size === 'small' ? texts.moreOfTime : name}
        label={<Ellipsis />}
      >
        <TimeMenu />
      </PopoverButton>
    </div>
  );
}
