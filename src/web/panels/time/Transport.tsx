// The time bar: play, previous and next event, the clock, the track, the speed, Undo, Start again, and a menu for
// rare actions.
import { useStore } from '../../store/index.ts';
import type { LatestFrame } from '../../store/index.ts';
import { PerFrameText } from '../../ui/controls/LiveText.tsx';
import { lazyComponent } from '../../ui/loading/lazyComponent.tsx';
import { useIsServed } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';
import { clockText } from '../../ui/run/clock.ts';
import { EventButtons } from './EventButtons.tsx';
import { PlayButton } from './PlayButton.tsx';
import { SpeedSelect } from './SpeedSelect.tsx';
import { useBarSize } from './barSize.ts';
import { TimeMenuButton } from './TimeMenuButton.tsx';
import { Track } from './Track.tsx';
import { UndoButtons } from './UndoButtons.tsx';

const LiveButton = lazyComponent(
  () => import('../served/index.tsx').then((module) => module.LiveButton),
  null,
);

const clockOf = ({ at }: LatestFrame): string => clockText(at);

export function Transport() {
  const { transport } = useWords().labels;
  const size = useBarSize();
  const isServed = useIsServed();
  const isLive = useStore((state) => state.isLive);
  return (
    <section className="transport" aria-label={transport.name} data-live={isLive}>
      <PlayButton />
      {size !== 'small' && <EventButtons />}
      <PerFrameText read={clockOf} className="clock" />
      <Track />
      {isServed && <LiveButton />}
      {size === 'wide' && <SpeedSelect />}
      {size !== 'small' && !isServed && <UndoButtons />}
      <TimeMenuButton />
    </section>
  );
}
