// The time bar: play, previous and next event, the clock, the track, the speed, and a menu for rare actions.
import { controls, useStore } from '../../store';
import type { Latest } from '../../store';
import { LatestText } from '../../ui/live';
import { useWords } from '../../ui/words';
import { clockText } from '../../ui/clock';
import { Events } from './Events';
import { Pace } from './Pace';
import { useBarSize } from './barSize';
import { TimeEnd } from './TimeEnd';
import { Track } from './Track';

function PlayButton() {
  const { transport } = useWords().labels;
  const playing = useStore((state) => state.playing);
  return (
    <button
      type="button"
      className="play"
      aria-label={playing ? transport.pause : transport.play}
      onClick={controls.toggle}
    >
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path d={playing ? 'M7 5h3.6v14H7zM13.4 5H17v14h-3.6z' : 'M8.5 5l11 7-11 7z'} />
      </svg>
    </button>
  );
}

const clockOf = ({ at }: Latest): string => clockText(at);

/** `framed`: in a figure there is only play, and the track if its author wants it. */
export function Transport({ framed }: { readonly framed?: 'full' | 'play' }) {
  const { transport } = useWords().labels;
  const size = useBarSize();
  if (framed)
    return (
      <section className="transport" aria-label={transport.name}>
        <PlayButton />
        {framed === 'full' && <Track />}
      </section>
    );
  return (
    <section className="transport" aria-label={transport.name}>
      <PlayButton />
      {size !== 'small' && <Events />}
      <LatestText read={clockOf} className="clock" />
      <Track />
      {size === 'wide' && <Pace />}
      <TimeEnd />
    </section>
  );
}
