// The row that holds the Traffic slider, in scenarios about load. It reserves its height while the slider is
// lazily loaded.
import type { Config } from '../../../engine/config.ts';
import { isAboutLoad } from '../../../runs/scenarios/traffic.ts';
import { useStore } from '../../store/index.ts';
import { lazyComponent } from '../../ui/loading/lazyComponent.tsx';
import type { TrafficSliderProps } from '../traffic/TrafficSlider.tsx';

const TrafficSlider = lazyComponent(() =>
  import('../traffic/TrafficSlider.tsx').then((module) => module.TrafficSlider),
);

interface Props extends TrafficSliderProps {
  /**
   * Forces the row on or off, for an author's figure. If null or absent, it is shown when the run is about
   * load.
   */
  readonly isShown?: boolean | null;
}

const useHasTraffic = (): boolean =>
  useStore(
    ({ opened, verdict, run }) =>
      opened !== null &&
      !verdict?.isPasted &&
      ((run?.config.atStart?.connections === 0 && run.config.connections > 0) ||
        isAboutLoad(opened.world.config as Partial<Config>, opened.world.timeline)),
  );

export function TrafficRow({ isShown, onRate }: Props) {
  const isWanted = useHasTraffic();
  return (
    (isShown ?? isWanted) && (
      <div className="traffic-row">
        <TrafficSlider onRate={onRate} />
      </div>
    )
  );
}
