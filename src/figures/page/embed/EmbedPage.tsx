// The root component of embed.html: the stage, the headline, the traffic slider and the time controls, as far
// as the author wants them. It fits widths from 320 px. Shortcuts work only while the iframe has the focus.
import { useEffect, useLayoutEffect, useMemo } from 'react';
import { DEFAULT_VERSION } from '../../../engine/versions/index.ts';
import { defaultView } from '../../../runs/scenarios/defaultView.ts';
import { NO_HEADLINE, parseQuery, stageViewIn } from '../../../runs/urls/query.ts';
import type { Query } from '../../../runs/urls/query.ts';
import { checkedFigureFields, parseSelectedName } from '../../../scene/figureMistakes.ts';
import { Announcer } from '../../../web/app/Announcer.tsx';
import type { StartupResult } from '../../../web/app/startup.ts';
import { Scene } from '../../../web/panels/stage/Scene.tsx';
import { TrafficRow } from '../../../web/panels/stage/TrafficRow.tsx';
import { RefusedLinkPage } from '../../../web/panels/share/RefusedLinkPage.tsx';
import { controls, useStore } from '../../../web/store/index.ts';
import { useFigureEnd } from '../../../web/store/figure/figureEndStore.ts';
import { LoadErrorNotice } from '../../../web/ui/loading/LoadError.tsx';
import { toggleFullScreen } from '../../../web/ui/browser/fullScreen.ts';
import { useShortcuts } from '../../../web/ui/keyboard/shortcuts.ts';
import { RunVersion } from '../../../web/ui/controls/RunVersion.tsx';
import { useRunState } from '../../../web/ui/run/runStores.tsx';
import { LanguageProvider, useWords } from '../../../web/ui/words.tsx';
import { ControlBar } from './ControlBar.tsx';
import { Clicker } from './Clicker.tsx';
import { applyDisplayOptions, applyHostColours } from './displayOptions.ts';
import { isScripted, watchEnd } from './figureEnd.ts';
import { AttributeMistakeNotices, TranscriptMistakePage } from './AuthorMistakes.tsx';
import { hasTranscript } from './figureHash.ts';
import { renderStageReplacement } from './views.tsx';

const moreKeys = { f: toggleFullScreen };
const noActions: readonly string[] = [];

type Props = StartupResult & { readonly search: string };

/** Applies the parameters `until`, `loop` and `selected` to each run once it has opened. */
function useEndAndSelection({ until, loop }: Query, selected: string | null): void {
  const run = useRunState((state) => state.run?.number); // both effects start again for each run
  useEffect(() => (run === undefined ? undefined : watchEnd(run, { until, loop })), [until, loop, run]);
  useEffect(() => {
    const config = useStore.getState().run?.config;
    if (!config || selected === null) return undefined;
    controls.select(parseSelectedName(selected, config));
    return () => controls.select(null);
  }, [selected, run]);
}

/**
 * Parses the URL parameters with the marks of the transcript, and applies the author's display options.
 * Returns the parameters, and the problems that remain once the marks are known.
 */
function useFigureParameters({ fallen, search }: Props) {
  const marks = useRunState(({ opened }) => opened?.world.marks);
  const query = useMemo(() => parseQuery(search, marks), [search, marks]);
  useLayoutEffect(() => applyDisplayOptions(query), [query]);
  useLayoutEffect(() => applyHostColours(search), [search]);
  const problems = [
    ...fallen.filter(
      ({ field }) => field !== 't' && !checkedFigureFields.some((checked) => checked === field),
    ),
    ...query.problems.filter(({ field }) => field === 't'),
  ];
  return { query, problems };
}

/** Returns whether the figure shows the Traffic slider, or null if its world decides that. */
function showsTrafficSlider({ traffic, bare, actions, present }: Query): boolean | null {
  const isAllowed = actions?.some((line) => /^workload\s(?:.*\s)?rate=/.test(line)) ?? true;
  return traffic ?? (isAllowed && !bare && !present ? null : false);
}

/** Returns the view that the query names, or else the default view of the run. */
function useFigureView(query: Query) {
  const fallbackView = useRunState(({ run, opened }) =>
    defaultView(
      {
        config: run?.config,
        scenario: query.scenario,
        timeline: opened?.world.timeline,
        follow: run && query.follow,
      },
      'released',
    ),
  );
  return query.view ?? fallbackView;
}

function FigureLayout(props: Props) {
  const { search } = props;
  const { query, problems } = useFigureParameters(props);
  const { labels } = useWords();
  useShortcuts(moreKeys);
  useEndAndSelection(query, new URLSearchParams(search).get('selected'));
  const controlsMode = query.controls ?? (query.bare || query.present ? 'none' : 'full');
  const view = useFigureView(query);
  const { isEnd } = useFigureEnd();
  const hasRun = useRunState(({ run }) => run !== null);
  const hasSlots = useRunState(({ run }) => (run?.config.deployment ?? 'cluster') === 'cluster');
  const findsSlots = view === 'key' && hasSlots;
  const hasDefaultVersion = useRunState(({ nodes }) =>
    nodes.every(({ version }) => version === DEFAULT_VERSION),
  );
  const isWatchOnly = useRunState(isScripted) || view === 'key' || query.bare;
  return (
    <main
      className="embed"
      style={{ maxWidth: query.width ?? undefined }}
      data-controls={controlsMode}
      data-presenting={query.present === true}
      data-end={isEnd}
      data-headless={query.headline === NO_HEADLINE}
      aria-label={labels.stage.name}
    >
      <Scene
        looks={false}
        fallen={problems}
        notices={
          <>
            <LoadErrorNotice />
            <AttributeMistakeNotices search={search} />
          </>
        }
        view={renderStageReplacement(view, query)}
        picture={findsSlots ? 'shards' : stageViewIn(view)}
        acts={query.actions ?? (isWatchOnly ? noActions : true)}
        field={findsSlots || (query.field ?? view === 'key')}
        isEnd={isEnd}
      />
      <TrafficRow isShown={showsTrafficSlider(query)} />
      {controlsMode !== 'none' && <ControlBar hasTrack={controlsMode === 'full'} />}
      {controlsMode === 'none' && !query.bare && (query.version !== null || !hasDefaultVersion) && (
        <RunVersion />
      )}
      {hasRun && <Announcer />}
      {hasRun && query.present && <Clicker isEnd={isEnd} />}
    </main>
  );
}

export function EmbedPage(props: Props) {
  const { refusal, query } = props;
  const terms = query.terms ?? 'master';
  const RefusalPage = hasTranscript() ? TranscriptMistakePage : RefusedLinkPage;
  // Components and the stage keep texts that they have read, so other terms mount them again. The run goes on.
  return (
    <LanguageProvider terms={terms}>
      {refusal ? <RefusalPage refusal={refusal} /> : <FigureLayout key={terms} {...props} />}
    </LanguageProvider>
  );
}
