// The time bar: play, previous and next event, the clock, the track, the speed, and a menu for rare actions.
import type { ReactNode } from 'react';
import { controls, useStore } from '../../store';
import type { LatestFrame } from '../../store';
import { PerFrameText } from '../../ui/LiveText';
import { lazyComponent } from '../../ui/lazyComponent';
import { useIsServed } from '../../ui/runStatus';
import { useWords } from '../../ui/words';
import { clockText } from '../../ui/clock';
import { EventButtons } from './EventButtons';
import { SpeedSelect } from './SpeedSelect';
import { useBarSize } from './barSize';
import { TimeMenuButton } from './TimeMenuButton';
import { Track } from './Track';

const LiveButton = lazyComponent(() => import('../served').then((module) => module.LiveButton), null);

export const transportIcons = {
  play: 'M8.5 5l11 7-11 7z',
  pause: 'M7 5h3.6v14H7zM13.4 5H17v14h-3.6z',
  replay: 'M12 5V1.5L7 6l5 4.5V7a5.5 5.5 0 1 1-5.5 5.5h-2A7.5 7.5 0 1 0 12 5z',
};

/**
 * The Play/Pause button. Given `onReplay`, it becomes the Replay button, but stays the same element and so
 * keeps the focus.
 */
export function PlayButton({ onReplay }: { readonly onReplay?: (() => void) | undefined }) {
  const { labels, embed } = useWords();
  const playing = useStore((state) => state.playing);
  const does = onReplay ? 'replay' : playing ? 'pause' : 'play';
  return (
    <button
      type="button"
      className="play"
      data-repeats="keys"
      data-does={does}
      aria-label={does === 'replay' ? embed.replay : labels.transport[does]}
      onClick={onReplay ?? controls.togglePlay}
    >
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path d={transportIcons[does]} />
      </svg>
      {onReplay && embed.replay}
    </button>
  );
}

const clockOf = ({ at }: LatestFrame): string => clockText(at);

/** `children` end the bar. On a phone, that is the list of views. */
export function Transport({ children }: { readonly children?: ReactNode }) {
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
      <TimeMenuButton />
      {children}
    </section>
  );
}
