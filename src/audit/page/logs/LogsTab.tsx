// The tab for pasted server logs: how the incident ended, and a timeline with a lane for each process and a
// row for each event.
// Boundary: it covers the stage, since logs have no simulation.
import { useEffect, useMemo, useState } from 'react';
import {
  formatLogDay,
  buildLogDiagram,
  logTexts,
  splitLaneName,
  formatStoryCaveats,
  formatEventSentence,
  formatOutcomeText,
  formatLogTime,
  formatOutcomeTitle,
} from '../../logs/index.ts';
import type { LogTexts, QuotedLine, LogDiagramRow, LogStory } from '../../logs/index.ts';
import { lastIncidentLength } from '../../logs/lastIncident.ts';
import { useStore } from '../../../web/store/index.ts';
import { usePanelSize } from '../../../web/store/page/drawer.ts';
import { pause } from '../../../web/store/playback/time.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { setPasteMode } from '../controls.ts';
import { removeLogs } from './logControls.ts';
import { useYourCluster } from '../state.ts';
import { useLogStory } from './useLogStory.ts';
import { addStyles } from '../../../web/ui/loading/addStyles.ts';
import styles from './logs.css?inline';
import { Fold } from '../../../web/ui/controls/Fold.tsx';

addStyles(styles);

const MAX_EVENT_ROWS = 300;
const MAX_OUTCOMES = 20;

interface Props {
  readonly story: LogStory;
  readonly texts: LogTexts;
}

const QuotedLines = ({ lines }: { readonly lines: readonly QuotedLine[] }) => (
  <pre>
    {lines.map(({ source, number, text }) => `${source && `${source}:`}${number}  ${text}`).join('\n')}
  </pre>
);

function Lanes({ row: { states, dots, tips, span, tone } }: { readonly row: LogDiagramRow }) {
  const x = (lane: number): string => `${(100 * (lane + 0.5)) / states.length}%`;
  return (
    <svg className="logs-lanes" aria-hidden="true">
      <g className="hs-lane hs-hue-none">
        {[...states.keys()].map((lane) => (
          <line key={lane} x1={x(lane)} x2={x(lane)} y2="100%" data-state={states[lane]} />
        ))}
      </g>
      <g className={`hs-row hs-tone-${tone}`} data-state="arrived">
        {span && <line className="hs-row-line" x1={x(span[0])} x2={x(span[1])} y1="50%" y2="50%" />}
        {tips.map(({ lane, way }) => (
          <svg key={`${lane} ${way}`} x={x(lane)} y="50%" overflow="visible">
            <path className="hs-row-tip" d={`M${-2 * way},0l${-8 * way},-4v8Z`} />
          </svg>
        ))}
        {dots.map((lane) => (
          <circle key={lane} className="hs-row-dot" cx={x(lane)} cy="50%" r={5.5} />
        ))}
      </g>
    </svg>
  );
}

function EventTimeline({ story, texts }: Props) {
  const { language } = useWords();
  const [showsAll, setShowsAll] = useState(false);
  const recent = useMemo(() => lastIncidentLength(story), [story]);
  const maxRows = showsAll ? MAX_EVENT_ROWS : recent;
  const { lanes, rows, omitted } = useMemo(() => buildLogDiagram(story, maxRows), [story, maxRows]);
  return (
    <section aria-label={texts.page.events}>
      <p className="muted yours-small">
        {texts.page.legend} {omitted > 0 && texts.omitted(omitted)}{' '}
        {recent < story.events.length && (
          <button type="button" className="term" onClick={() => setShowsAll(!showsAll)}>
            {showsAll ? texts.page.hideEarlier : texts.page.showEarlier}
          </button>
        )}
      </p>
      <div className="logs-heads" aria-hidden="true">
        {lanes.map(({ name, hasLog }) => (
          <span key={name} data-log={hasLog}>
            <b>
              {[...name.matchAll(/.[^.:_-]*(?:-\d{1,2}$|[.:_-])?/g)].map((word) => (
                <bdi key={word.index}>{splitLaneName(word[0]).join('\u200b')}</bdi>
              ))}
            </b>
          </span>
        ))}
      </div>
      {[...rows.entries()].map(([index, row]) => {
        const { at, until, count, lines, scenario } = row.event;
        const isNewDay = index === 0 || formatLogDay(at) !== formatLogDay(rows[index - 1]?.event.at ?? 0);
        return (
          <Fold
            key={omitted + index}
            className="logs-event"
            title={
              <>
                <time className="muted yours-small">{`${isNewDay ? formatLogDay(at) : ''} ${formatLogTime(at)}`}</time>
                <Lanes row={row} />
                <span>{formatEventSentence(row.event, texts)}</span>
              </>
            }
          >
            <QuotedLines lines={lines} />
            <p className="yours-small">
              {count > 1 && `${texts.page.until(`${formatLogDay(until)} ${formatLogTime(until)}`)} `}
              {scenario && (
                <a href={`?scenario=${scenario}&lang=${language}`} target="_blank" rel="noreferrer">
                  {texts.page.scenario}
                </a>
              )}
            </p>
          </Fold>
        );
      })}
    </section>
  );
}

function LogButtons({ texts }: Pick<Props, 'texts'>) {
  return (
    <div className="control-row">
      <button type="button" onClick={() => setPasteMode('more')}>
        {texts.page.add}
      </button>
      <button type="button" onClick={removeLogs}>
        {texts.page.remove}
      </button>
    </div>
  );
}

function LogStorySection({ story, texts }: Props) {
  const words = useWords();
  const hasState = useYourCluster(({ audit }) => audit !== null);
  const stageVerdict = useStore(({ verdict }) => (verdict?.isPasted ? verdict : null))?.say(words);
  const [first, ...others] = story.outcomes;
  const sentinels = story.processes.flatMap(({ name, role }) => (role === 'sentinel' ? name : []));
  return (
    <>
      <h3 className="logs-headline">{formatOutcomeTitle(first, texts)}</h3>
      <p>{formatOutcomeText(first, texts)}</p>
      {others.slice(0, MAX_OUTCOMES).map((one) => (
        <p key={formatOutcomeTitle(one, texts) + formatOutcomeText(one, texts)}>
          <strong>{formatOutcomeTitle(one, texts)}.</strong> {formatOutcomeText(one, texts)}
        </p>
      ))}
      <p className="muted">
        {sentinels.length > 0 && `${texts.page.sentinels(sentinels)} `}
        {formatStoryCaveats(story, texts).join(' ')}{' '}
        {hasState ? stageVerdict && texts.page.state(stageVerdict.headline) : texts.page.onlyLogs}
      </p>
      <LogButtons texts={texts} />
      {story.events.length > 0 && <EventTimeline story={story} texts={texts} />}
      {story.unknownCount > 0 && (
        <Fold title={texts.unknown(story.unknownCount, story.lineCount)}>
          <QuotedLines lines={story.unknown} />
        </Fold>
      )}
    </>
  );
}

export function LogsTab() {
  const texts = logTexts[useWords().language];
  const story = useLogStory();
  const progress = useYourCluster((state) => state.progress);
  useEffect(() => {
    pause();
    usePanelSize.setState({ isWide: true });
    return () => usePanelSize.setState({ isWide: false });
  }, []);
  return (
    <div className="logs">
      {progress === null ? (
        story && <LogStorySection story={story} texts={texts} />
      ) : (
        <label>
          {texts.page.reading} <progress value={progress} />
        </label>
      )}
    </div>
  );
}
