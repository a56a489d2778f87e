// The side panel beside the scene. It shows the story, the settings, the details of the selection, or a tool.
import { useMenu } from '../store/menu';
import { useEffect, useLayoutEffect, useRef } from 'react';
import type { KeyboardEvent } from 'react';
import { controls, front, defaultPanelOf, openPanelOf, useStore } from '../store';
import type { Panel as PanelName, Tool } from '../store';
import { parseLinkOrMessage } from '../../story/state/selectionNames';
import { Counters } from '../panels/story/Counters';
import { DrawerHandle } from './DrawerHandle';
import { setDrawerOpen, useIsDrawerOpen } from '../store/drawer';
import { useLessonStepDisplay } from '../store/lessonStepDisplay';
import { useChosenRun } from '../store/chosenRun';
import { ErrorBoundary, lazyComponent } from '../ui/lazyComponent';
import { RunStoresContext } from '../ui/runStores';
import { PanelSplitter } from './PanelSplitter';
import { KeptRunBanner } from '../panels/time/KeptRunBanner';
import { CurrentTool, PlaygroundTask } from './CurrentTool';
import { Guide, useIsGuideDisplaced } from '../panels/story/Guide';
import { Story } from '../panels/story/Story';
import { useWords } from '../ui/words';

const Details = lazyComponent(() => import('../panels/details').then((module) => module.Details));
const SettingsTab = lazyComponent(() =>
  import('../panels/menus/SettingsTab').then((module) => module.SettingsTab),
);
const YourClusterTabs = lazyComponent(
  () => import('../panels/yourCluster/YourClusterTool').then((module) => module.YourClusterTabs),
  null,
);
const importComparison = () => import('../panels/compare/Comparison');
const ComparisonSummary = lazyComponent(
  () => importComparison().then((module) => module.ComparisonSummary),
  null,
);
const ComparedRunSwitch = lazyComponent(
  () => importComparison().then((module) => module.ComparedRunSwitch),
  null,
);

interface TabsProps {
  readonly shown: PanelName;
  /**
   * The panel that the first tab opens. It is the lesson while the student diagnoses a case, since the story
   * would give the cause away.
   */
  readonly home: 'story' | 'lesson';
}

/**
 * Whether the Settings tab is shown. It is not in a lesson's task, which has its own controls, in the lab,
 * whose servers read the user's files, or beside an audit's verdict.
 */
const useHasSettings = (): boolean =>
  useStore(
    ({ opened, run, verdict }) => defaultPanelOf(opened?.world) === 'story' && !run?.config.lab && !verdict,
  );

function Tabs({ shown, home }: TabsProps) {
  const { labels } = useWords();
  const names = useHasSettings() ? ([home, 'settings', 'details'] as const) : ([home, 'details'] as const);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return;
    const at = names.findIndex((name) => name === shown) + (event.key === 'ArrowLeft' ? -1 : 1);
    const next = names.at(at % names.length) ?? home;
    controls.showPanel(next);
    document.getElementById(`tab-${next}`)?.focus();
  };
  return (
    <div className="tabs" role="tablist" aria-label={labels.tabs.name}>
      {names.map((name) => (
        <button
          key={name}
          type="button"
          role="tab"
          id={`tab-${name}`}
          aria-selected={shown === name}
          aria-controls="panel"
          tabIndex={shown === name ? 0 : -1}
          onClick={() => controls.showPanel(name)}
          onKeyDown={onKeyDown}
        >
          {labels.tabs[name]}
        </button>
      ))}
    </div>
  );
}

function ToolHeader({ tool, home }: { readonly tool: Tool | 'yours' } & Pick<TabsProps, 'home'>) {
  const { labels } = useWords();
  return (
    <header className="tool-head">
      {tool === 'yours' && <YourClusterTabs />}
      <h2 id="tool-name">{tool === 'yours' ? labels.page[tool] : labels.tools[tool]}</h2>
      <button
        type="button"
        className="quiet"
        aria-label={labels.page.close}
        onClick={() => controls.showPanel(home)}
      >
        ✕
      </button>
    </header>
  );
}

/**
 * Returns what the side panel shows. It falls back to the story if Settings is unavailable, and for lessons,
 * which are pages of their own.
 */
export function useShownPanel(): Exclude<PanelName, 'lesson'> {
  const chosen = useStore(({ settings }) => openPanelOf(settings));
  const hasSettings = useHasSettings();
  return chosen === 'lesson' || (chosen === 'settings' && !hasSettings) ? 'story' : chosen;
}

/**
 * Opens the Details tab when a message or link is selected, since nothing else shows it. A link's open menu
 * is enough, though.
 */
function useOpenDetailsOnSelect(): void {
  const picked = useStore(({ selection }) => parseLinkOrMessage(selection) && selection);
  useEffect(() => {
    if (picked !== null && useMenu.getState()?.target.kind !== 'link') controls.showPanel('details');
  }, [picked]);
}

function FixedGuide({ hasStep }: { readonly hasStep: boolean }) {
  return (
    <RunStoresContext value={useChosenRun()}>
      <ErrorBoundary>
        <Guide hasStep={hasStep} />
      </ErrorBoundary>
    </RunStoresContext>
  );
}

export function SidePanel() {
  const home = useLessonStepDisplay((step) => (step.isStoryHidden ? 'lesson' : 'story'));
  const shown = useShownPanel();
  const inLesson = useStore(({ opened }) => opened?.world.lesson !== undefined);
  const comparing = useStore((state) => state.comparing);
  const open = useIsDrawerOpen();
  const stores = useChosenRun();
  const hasGuide = useStore(({ opened, verdict }) => defaultPanelOf(opened?.world) === 'story' && !verdict);
  const isGuideInStory = (useIsGuideDisplaced() || !hasGuide) && shown === 'story';
  useOpenDetailsOnSelect();
  const aside = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (shown === 'story') return; // the story sets its own scroll position
    // On a phone the whole drawer scrolls.
    for (const element of [aside.current, aside.current?.querySelector('.panel')]) element?.scrollTo(0, 0);
  }, [shown]);
  const isTool = shown !== 'story' && shown !== 'settings' && shown !== 'details';
  return (
    <aside ref={aside} className="panels" data-panel={shown} data-comparing={comparing} data-open={open}>
      <PanelSplitter />
      <DrawerHandle open={open} onMove={setDrawerOpen} />
      {!isTool && <Tabs shown={shown} home={home} />}
      {isTool && <ToolHeader tool={shown} home={home} />}
      <div
        className="panel"
        id="panel"
        tabIndex={-1}
        role={isTool ? 'region' : 'tabpanel'}
        aria-labelledby={isTool ? 'tool-name' : `tab-${shown}`}
      >
        {comparing && shown === 'terminal' && <ComparedRunSwitch isTerminal />}
        {isTool ? (
          <RunStoresContext value={shown === 'terminal' ? stores : front}>
            <CurrentTool tool={shown} />
          </RunStoresContext>
        ) : (
          <>
            {comparing && <ComparedRunSwitch />}
            <RunStoresContext value={stores}>
              <ErrorBoundary>
                {shown === 'story' && <Story>{isGuideInStory && <Guide />}</Story>}
              </ErrorBoundary>
              {shown === 'settings' && <SettingsTab />}
              {shown === 'details' && <Details />}
            </RunStoresContext>
          </>
        )}
      </div>
      {hasGuide && !isGuideInStory && shown !== 'yours' && <FixedGuide hasStep={shown !== 'story'} />}
      {inLesson && <PlaygroundTask />}
      <KeptRunBanner />
      {comparing ? shown !== 'compare' && <ComparisonSummary /> : shown !== 'yours' && <Counters />}
    </aside>
  );
}
