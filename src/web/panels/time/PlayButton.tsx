// The Play/Pause button of the time bar, a figure and a lesson.
import { Pause, Play, RotateCcw } from 'lucide-react';
import { controls, useStore } from '../../store/index.ts';
import { useWords } from '../../ui/words.tsx';

const icons = {
  play: <Play fill="currentColor" />,
  pause: <Pause fill="currentColor" />,
  replay: <RotateCcw />,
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
      {icons[does]}
      {onReplay && embed.replay}
    </button>
  );
}
