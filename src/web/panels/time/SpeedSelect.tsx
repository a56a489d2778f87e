// The time bar's playback speed control. Its first option is the automatic pace, which slows down for events.
import { ChevronDown } from 'lucide-react';
import { useCallback } from 'react';
import { speedText } from '../../../i18n/index.ts';
import { controls, useStore } from '../../store/index.ts';
import type { LatestFrame } from '../../store/index.ts';
import { PerFrameText } from '../../ui/controls/LiveText.tsx';
import { useWords } from '../../ui/words.tsx';
import { roundedSpeedText } from '../../ui/run/clock.ts';
import { listedSpeeds } from '../../ui/run/speeds.ts';

/** Shows the current speed as text, under an invisible native select that changes it. */
export function SpeedSelect() {
  const { transport } = useWords().labels;
  const directed = useStore((state) => state.director);
  const chosen = useStore((state) => state.speed);
  const read = useCallback(
    ({ speed }: LatestFrame) => (directed ? roundedSpeedText(speed, transport.slowMotion) : speedText(speed)),
    [directed, transport],
  );
  const speeds = [...new Set([...listedSpeeds, ...(directed ? [] : [chosen])])].toSorted((a, b) => a - b);
  return (
    <span className="speed">
      <PerFrameText read={read} /> <ChevronDown />
      <select
        aria-label={transport.speed}
        value={directed ? '' : String(chosen)}
        onChange={({ target }) =>
          target.value === '' ? controls.setDirector(true) : controls.setSpeed(Number(target.value))
        }
      >
        <option value="" title={transport.directorHelp}>
          {transport.director}
        </option>
        {speeds.map((speed) => (
          <option key={speed} value={speed}>
            {speedText(speed)}
          </option>
        ))}
      </select>
    </span>
  );
}
