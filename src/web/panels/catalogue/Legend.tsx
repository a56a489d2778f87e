// The legend of the present view. Each sign is cut out of a picture that the engine has drawn.
import type { Sign } from '../../../i18n/topics';
import { useStore } from '../../store';
import { shownView } from '../../store/views';
import { DialogFrame } from '../../ui/DialogFrame';
import { useWords } from '../../ui/words';
import { signs, size, usePictures } from './usePictures';

const nodes = ['master', 'replica', 'dead', 'sentinel'] as const;
const stage = [...nodes, 'replication', 'requests', 'failures', 'cut'] as const;

const signsIn: Readonly<Record<ReturnType<typeof shownView>, readonly Sign[]>> = {
  ring: [...stage, 'arc', 'unserved'],
  shards: [...stage, 'bar', 'key', 'squares', 'load', 'queue'],
  flow: [...stage, 'copied', 'onlyHere', 'missing', 'atRisk', 'lost'],
  sequence: nodes,
};

export function LegendDialog() {
  const { labels, topics } = useWords();
  const [view, pictureOf] = [useStore(shownView), usePictures()];
  const deployment = useStore(({ run }) => run?.config.deployment);
  const occurs = (sign: Sign): boolean =>
    sign === 'sentinel' ? deployment === 'sentinel' : sign !== 'bar' || deployment === 'cluster';
  return (
    <DialogFrame title={labels.page.legend}>
      <ul className="legend">
        {signsIn[view].filter(occurs).map((sign) => {
          const { topic, viewBox } = signs[sign];
          const [x, y, width, height] = viewBox.split(' ');
          return (
            <li key={sign}>
              <svg viewBox={viewBox} aria-hidden="true">
                <svg {...{ x, y, width, height, viewBox }}>
                  <image href={pictureOf(topic)} {...size} />
                </svg>
              </svg>
              {topics.signs[sign]}
            </li>
          );
        })}
      </ul>
    </DialogFrame>
  );
}
