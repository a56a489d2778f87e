// The row of the Traffic slider, in worlds that are about load. It has its height before the slider has been loaded.
import type { Config } from '../../../engine/config';
import { isAboutLoad } from '../../../runs/share/traffic';
import { useStore } from '../../store';
import { part } from '../../ui/part';
import type { TrafficProps } from '../traffic/TrafficSlider';

const Slider = part(() => import('../traffic/TrafficSlider').then((parts) => parts.TrafficSlider));

interface Props extends TrafficProps {
  /** An author's choice. Without one, the world decides. */
  readonly isShown?: boolean | null;
}

export const useHasTraffic = (): boolean =>
  useStore(
    ({ opened, verdict, run }) =>
      opened !== null &&
      verdict === null &&
      ((run?.config.atStart?.connections === 0 && run.config.connections > 0) ||
        isAboutLoad(opened.world.config as Partial<Config>, opened.world.timeline)),
  );

export function TrafficRow({ isShown, onRate }: Props) {
  const isWanted = useHasTraffic();
  return (
    (isShown ?? isWanted) && (
      <div className="traffic-row">
        <Slider onRate={onRate} />
      </div>
    )
  );
}
