// How fast time passes: a switch that lets it slow down for events, and the speed as text over a native list.
import { useCallback } from 'react';
import { speedText } from '../../../i18n';
import { controls, useStore } from '../../store';
import type { Latest } from '../../store';
import { LatestText } from '../../ui/live';
import { useWords } from '../../ui/words';
import { paceText } from '../../ui/clock';
import { speeds } from '../../ui/speeds';

export function Director() {
  const { transport } = useWords().labels;
  const on = useStore((state) => state.director);
  return (
    <button
      type="button"
      className="switch"
      role="switch"
      aria-checked={on}
      title={transport.directorHelp}
      onClick={() => controls.director(!on)}
    >
      {transport.director}
    </button>
  );
}

/** The list covers the text and is invisible until it is used. */
export function Speed() {
  const { transport } = useWords().labels;
  const directed = useStore((state) => state.director);
  const chosen = useStore((state) => state.speed);
  const read = useCallback(
    ({ speed }: Latest) => (directed ? paceText(speed, transport.slowMotion) : speedText(speed)),
    [directed, transport],
  );
  return (
    <span className="speed">
      <LatestText read={read} className="speed-text" />
      <select
        aria-label={transport.speed}
        value={directed ? '' : String(chosen)}
        onChange={({ target }) => target.value !== '' && controls.speed(Number(target.value))}
      >
        <option value="" disabled hidden>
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

export function Pace() {
  return (
    <div className="pace">
      <Director />
      <Speed />
    </div>
  );
}
