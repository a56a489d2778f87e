// The Legend dialog, which explains the signs of the current view. Each sample is cropped from one of the
// catalogue's thumbnails.
import type { Sign } from '../../../i18n/texts/panels/topics';
import { useStore } from '../../store';
import { shownView } from '../../store/stage/views';
import { ModalDialog } from '../../ui/ModalDialog';
import { useWords } from '../../ui/words';
import { signs, size, useThumbnailUrl } from './useThumbnailUrl';

/** The signs that the ring, Shards and Flow all have. */
const commonSigns = [
  'master',
  'replica',
  'dead',
  'sentinel',
  'replication',
  'requests',
  'failures',
  'cut',
] as const;

const signsByView: Readonly<Record<ReturnType<typeof shownView>, readonly Sign[]>> = {
  ring: [...commonSigns, 'arc', 'unserved'],
  shards: [...commonSigns, 'bar', 'key', 'squares', 'load', 'queue'],
  flow: [...commonSigns, 'copied', 'onlyHere', 'missing', 'atRisk', 'lost'],
  sequence: [],
};

/** The signs of the sequence diagram, as SVG paths. */
const sequenceShapes = [
  ['lane', 'M16,2h24v12h-24zM28,14v22'],
  ['dead', 'M28,3v2m0,7v2m0,7v2m0,7v2'],
  ['message', 'M4,16L52,20m-8,-5l8,5l-9,3'],
  ['lost', 'M4,16L38,19'],
] as const;

function SequenceSigns() {
  const { topics } = useWords();
  return sequenceShapes.map(([sign, path]) => (
    <li key={sign}>
      <svg viewBox="0 0 56 36" fill="none" stroke="currentColor" strokeWidth={1.6} aria-hidden="true">
        <path d={path} />
        {sign === 'lost' && <path d="M34,15l8,8m0,-8l-8,8" stroke="var(--hs-failed)" />}
      </svg>
      {topics.sequenceSigns[sign]}
    </li>
  ));
}

export function LegendDialog() {
  const { labels, topics } = useWords();
  const view = useStore(shownView);
  const pictureOf = useThumbnailUrl();
  const deployment = useStore(({ run }) => run?.config.deployment);
  const occursInWorld = (sign: Sign): boolean =>
    sign === 'sentinel' ? deployment === 'sentinel' : sign !== 'bar' || deployment === 'cluster';
  return (
    <ModalDialog title={labels.page.legend}>
      <ul className="legend">
        {view === 'sequence' && <SequenceSigns />}
        {signsByView[view].filter(occursInWorld).map((sign) => {
          const { picture, viewBox } = signs[sign];
          const [x, y, width, height] = viewBox.split(' ');
          return (
            <li key={sign}>
              <svg viewBox={viewBox} aria-hidden="true">
                <svg {...{ x, y, width, height, viewBox }}>
                  <image href={pictureOf(picture)} {...size} />
                </svg>
              </svg>
              {topics.signs[sign]}
            </li>
          );
        })}
      </ul>
    </ModalDialog>
  );
}
