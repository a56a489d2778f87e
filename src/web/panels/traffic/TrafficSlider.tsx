// The Traffic slider. It sets the workload's request rate in the running world, and shows the capacity of
// slowed servers.
// Boundary: stage/TrafficRow.tsx decides whether a world has the slider, loads it, and reserves its space.
import { useId } from 'react';
import type { CSSProperties } from 'react';
import { ratesIn } from '../../../runs/scenarios/traffic.ts';
import { appMetricsOf } from '../../../story/state/app.ts';
import { isServer } from '../../../story/state/servers.ts';
import { controls, useLive, useStore } from '../../store/index.ts';
import { useWords } from '../../ui/words.tsx';
import { formatCapacity, trafficSliderRange } from './scale.ts';
import { useThrottledRate } from './useThrottledRate.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './slider.css?inline';

addStyles(styles);

export interface TrafficSliderProps {
  /**
   * A lower bound, in µs, on the command time from which the slider's range is computed. It keeps the range
   * small.
   */
  readonly leastCommandTime?: number;
  /**
   * Called with each rate that the user chooses, a few times a second. By default, the rate is set and the
   * run plays.
   */
  readonly onRate?: ((rate: number) => void) | undefined;
}

function setRateAndPlay(rate: number): void {
  controls.adjustWorkload({ rate });
  if (!useStore.getState().playing) controls.play();
}

/** Whether the timeline changes the rate after the current instant. */
const hasFutureRateChange = (): boolean =>
  ratesIn(useStore.getState().strip.actions.filter(({ at }) => at > useLive.getState().at)).length > 0;

/** The line that says how many requests a second the slowed servers can handle. */
function CapacityNote({ id }: { readonly id: string }) {
  const { traffic, number } = useWords();
  const servers = useStore((state) => state.nodes).filter(isServer);
  const capacity = formatCapacity(
    servers.map(({ commandTime }) => commandTime),
    number,
  );
  const initialCommandTime = useStore(({ run }) => run?.config['command-time'] ?? 0);
  const isFaster = servers.some(({ commandTime }) => commandTime < initialCommandTime);
  const [long, short] = isFaster ? [traffic.faster, traffic.faster] : [traffic.slowed, traffic.slowedShort];
  return (
    <p className="traffic-slowed">
      <span id={id}>{capacity && long(capacity, servers.length)}</span>
      <span aria-hidden="true">{capacity && short(capacity, servers.length)}</span>
    </p>
  );
}

export function TrafficSlider({ onRate = setRateAndPlay, leastCommandTime = 0 }: TrafficSliderProps) {
  const { traffic, number } = useWords();
  const id = useId();
  const config = useStore(({ run }) => run?.config);
  const branches = useStore((state) => state.branches.all); // a drag in the past must not change the range
  const [rate, choose] = useThrottledRate(onRate);
  const formerRate = useLive(({ clients }) => appMetricsOf(clients).formerRate);
  if (!config) return null;
  const rates = [config.rate, rate, ...ratesIn(branches.flatMap(({ own }) => own))];
  const queryTime = config.app === 'cache' ? 1_000_000 / config['database-rate'] : 0;
  const { max, step } = trafficSliderRange(
    Math.max(leastCommandTime, config['command-time'], queryTime),
    rates,
  );
  return (
    <div className="traffic">
      <label htmlFor={id}>{traffic.name}</label>
      <input
        id={id}
        type="range"
        max={max}
        step={step}
        value={rate}
        aria-valuetext={traffic.rate(rate)}
        aria-describedby={`${id}-slowed`}
        style={{ '--filled': rate / max } as CSSProperties}
        onPointerDown={() => hasFutureRateChange() && choose(rate)} // choosing a rate drops the future change
        onChange={({ target }) => choose(target.valueAsNumber)}
      />
      {formerRate !== undefined && (
        <span
          className="traffic-former"
          aria-hidden="true"
          data-rate={number(formerRate)}
          style={{ '--at': formerRate / max } as CSSProperties}
        />
      )}
      <span className="traffic-rate" aria-hidden="true" data-longest={traffic.rate(max)}>
        {traffic.rate(rate)}
      </span>
      <CapacityNote id={`${id}-slowed`} />
    </div>
  );
}
