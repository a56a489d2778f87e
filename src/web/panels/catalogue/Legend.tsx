// The Legend dialog, which explains the signs of the current view. A sample is cropped from one of the
// catalogue's thumbnails, or else sketched.
import type { Sign, SketchedSign } from '../../../i18n/texts/panels/topics.ts';
import { legendTextsOf } from '../../../i18n/lazy/legend.ts';
import { useLive, useStore } from '../../store/index.ts';
import { shownView } from '../../store/stage/views.ts';
import { ModalDialog } from '../../ui/dialogs/ModalDialog.tsx';
import { useWords } from '../../ui/words.tsx';
import { sketches } from './sketches.ts';
import { color } from './strokes.ts';
import { signs, size, useThumbnailUrl } from './useThumbnailUrl.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './catalogue.css?inline';

addStyles(styles);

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
  ring: [...commonSigns, 'arc', 'unserved', 'lost'],
  shards: [...commonSigns, 'bar', 'squares', 'vessel', 'moved', 'load', 'queue', 'lost'],
  flow: [...commonSigns, 'copied', 'missing', 'atRisk', 'lost'],
  sequence: [],
};

function SketchedSigns() {
  const { sketches: captions } = legendTextsOf(useWords());
  const view = useStore(shownView);
  const deployment = useStore(({ run }) => run?.config.deployment ?? '');
  const job = useLive(({ clients }) => clients.find(({ app }) => app)?.app?.job ?? '');
  return (Object.keys(sketches) as SketchedSign[]).map((sign) => {
    const { views, deployments = [deployment], jobs = [job], strokes, word } = sketches[sign];
    if (!views.includes(view) || !deployments.includes(deployment) || !jobs.includes(job)) return null;
    return (
      <li key={sign}>
        <svg viewBox="0 0 56 36" fill="none" strokeWidth={1.8} aria-hidden="true">
          {strokes.map((stroke) => (
            <path key={stroke.d} {...stroke} />
          ))}
          {word && (
            <text x={28} y={18} fill={color(word[1])}>
              {word[0]}
            </text>
          )}
        </svg>
        {captions[sign]}
      </li>
    );
  });
}

export function LegendDialog() {
  const words = useWords();
  const { labels } = words;
  const view = useStore(shownView);
  const pictureOf = useThumbnailUrl();
  const deployment = useStore(({ run }) => run?.config.deployment);
  const occursInWorld = (sign: Sign): boolean =>
    sign === 'sentinel' ? deployment === 'sentinel' : sign !== 'bar' || deployment === 'cluster';
  return (
    <ModalDialog title={labels.page.legend}>
      <ul className="legend">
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
              {legendTextsOf(words).signs[sign]}
            </li>
          );
        })}
        <SketchedSigns />
      </ul>
    </ModalDialog>
  );
}
