// The side panel beside the scene. It shows the story, the settings, the details of the selection, or a tool.
// On a phone it is a drawer, which has the terminal among its tabs.
import { X } from 'lucide-react';
import { useMenu } from '../store/page/menu.ts';
import { useEffect, useLayoutEffect, useRef } from 'react';
import type { KeyboardEvent, ReactNode } from 'react';
import { controls, front, useStore } from '../store/index.ts';
import type { Panel as PanelName } from '../store/index.ts';
import { parseLinkOrMessage } from '../../story/state/selectionNames.ts';
import { Counters } from '../panels/story/Counters.tsx';
import { DrawerHandle } from './DrawerHandle.tsx';
import { closeDrawer, useDrawerPosition, useShownPanel } from './drawerState.ts';
import { useHasGuide, useHasSettings } from '../store/page/settingsTab.ts';
import { setDrawerOpen } from '../store/page/drawer.ts';
import { useLessonStepDisplay } from '../store/stage/lessonStepDisplay.ts';
import { useChosenRun, useIsComparing } from '../store/runs/openRuns.ts';
import { ErrorBoundary, lazyComponent } from '../ui/loading/lazyComponent.tsx';
import { RunStoresContext } from '../ui/run/runStores.tsx';
import { PanelSplitter } from './PanelSplitter.tsx';
import { KeptRunBanner } from '../panels/time/KeptRunBanner.tsx';
import { CurrentTool, PlaygroundTask } from './CurrentTool.tsx';
import type { ToolPanelName } from './CurrentTool.tsx';
import { Guide } from '../panels/story/Guide.tsx';
import { SuggestionSource } from '../panels/story/NextActions.tsx';
import { IconButton } from '../ui/controls/IconButton.tsx';
import { Story } from '../panels/story/Story.tsx';
import { importAuditTool } from '../../audit/page/lazy.ts';
import { useWords } from '../ui/words.tsx';

const Details = lazyComponent(() => import('../panels/details/index.ts').then((module) => module.Details));
const SettingsTab = lazyComponent(() =>
  import('../panels/menus/SettingsTab.tsx').then((module) => module.SettingsTab),
);
const YourClusterTabs = lazyComponent(() => importAuditTool().then((module) => module.YourClusterTabs), null);
const importComparison = () => import('../panels/compare/Comparison.tsx');
const ComparisonFoot = lazyComponent(() => importComparison().then((module) => module.ComparisonFoot), null);
const ComparedRunSwitch = lazyComponent(
  () => importComparison().then((module) => module.ComparedRunSwitch),
  null,
);

interface TabsProps {
  readonly shown: PanelName;
  /**
   * The panel that the first tab opens. It is the lesson while the student looks for the cause of a fault,
   * since the story would give the cause away.
   */
  readonly home: 'story' | 'lesson';
  readonly isDrawer: boolean;
}

function Tabs({ shown, home, isDrawer }: TabsProps) {
  const { labels } = useWords();
  const names = [home, useHasSettings() && 'settings', 'details', isDrawer && 'terminal'] as const;
  const tabs = names.filter((name) => name !== false);
  const show = (name: PanelName) => {
    setDrawerOpen(isDrawer); // so that it stays open for the story
    controls.showPanel(name);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return;
    const at = tabs.findIndex((name) => name === shown) + (event.key === 'ArrowLeft' ? -1 : 1);
    const next = tabs.at(at % tabs.length) ?? home;
    show(next);
    document.getElementById(`tab-${next}`)?.focus();
  };
  return (
    <div className="tabs segmented" role="tablist" aria-label={labels.tabs.name}>
      {tabs.map((name) => (
        <button
          key={name}
          type="button"
          role="tab"
          id={`tab-${name}`}
          aria-selected={shown === name}
          aria-controls="panel"
          tabIndex={shown === name ? 0 : -1}
          onClick={() => show(name)}
          onKeyDown={onKeyDown}
        >
          {name === 'terminal' ? labels.tools.terminal : labels.tabs[name]}
        </button>
      ))}
    </div>
  );
}

const isTool = (panel: PanelName): panel is ToolPanelName =>
  !['story', 'settings', 'details', 'lesson'].includes(panel);

const isTab = ({ shown, isDrawer }: TabsProps): boolean =>
  !isTool(shown) || (isDrawer && shown === 'terminal');

/** The tabs or a tool's name, and the button that closes a tool or a phone's drawer. */
function PanelHeader(props: TabsProps) {
  const { shown, home, isDrawer } = props;
  const { labels } = useWords();
  const mayClose = (useHasGuide() && isDrawer) || isTool(shown);
  return (
    <header className={isTool(shown) ? 'panel-head tool-head' : 'panel-head'}>
      {isTab(props) && <Tabs {...props} />}
      {shown === 'yours' && <YourClusterTabs />}
      {isTool(shown) && (
        <h2 id="tool-name" className={isTab(props) ? 'unseen' : undefined}>
          {shown === 'yours' ? labels.page[shown] : labels.tools[shown]}
        </h2>
      )}
      {mayClose && <IconButton icon={X} name={labels.page.close} onClick={() => closeDrawer(home)} />}
    </header>
  );
}

/**
 * Opens the Details tab when a message or link is selected, since nothing else describes the selection. It
 * does not while the link's context menu is open, which says enough.
 */
function useOpenDetailsOnSelect(): void {
  const picked = useStore(({ selection }) => parseLinkOrMessage(selection) && selection);
  useEffect(() => {
    if (picked !== null && useMenu.getState()?.target.kind !== 'link') controls.showPanel('details');
  }, [picked]);
}

/** What follows the story's rows: the counters or a comparison's note, the suggestions, and a run that was left. */
function StoryEnd({ isDrawer }: { readonly isDrawer: boolean }) {
  const inLesson = useStore(({ opened }) => opened?.world.lesson !== undefined);
  const hasGuide = useHasGuide();
  return (
    <div className="story-end">
      {useIsComparing() ? <ComparisonFoot /> : <Counters />}
      {hasGuide && <Guide hasMainButton={isDrawer} />}
      {!inLesson && <KeptRunBanner />}
    </div>
  );
}

function PanelContent({ shown, storyEnd }: { readonly shown: PanelName; readonly storyEnd: ReactNode }) {
  const comparing = useIsComparing();
  const stores = useChosenRun();
  if (isTool(shown))
    return (
      <>
        {comparing && shown === 'terminal' && <ComparedRunSwitch isTerminal />}
        <RunStoresContext value={shown === 'terminal' ? stores : front}>
          <CurrentTool tool={shown} />
        </RunStoresContext>
      </>
    );
  return (
    <>
      {comparing && <ComparedRunSwitch />}
      <RunStoresContext value={stores}>
        <ErrorBoundary>{shown === 'story' && <Story>{storyEnd}</Story>}</ErrorBoundary>
        {shown === 'settings' && <SettingsTab />}
        {shown === 'details' && <Details />}
      </RunStoresContext>
    </>
  );
}

export function SidePanel() {
  const home = useLessonStepDisplay((step) => (step.isStoryHidden ? 'lesson' : 'story'));
  const shown = useShownPanel();
  const inLesson = useStore(({ opened }) => opened?.world.lesson !== undefined);
  const comparing = useIsComparing();
  const drawer = useDrawerPosition();
  const isClosed = drawer === 'closed'; // the phone's bar then has the counters and the main button
  const hasGuide = useHasGuide();
  const stores = useChosenRun();
  const header = { shown, home, isDrawer: drawer !== null } as const;
  useOpenDetailsOnSelect();
  const panel = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (shown !== 'story') panel.current?.scrollTo(0, 0); // the story sets its own scroll position
  }, [shown]);
  return (
    <aside className="panels" data-panel={shown} data-comparing={comparing} data-open={!isClosed}>
      {drawer === null ? <PanelSplitter /> : <DrawerHandle onClose={() => closeDrawer(home)} />}
      <PanelHeader {...header} />
      <div
        ref={panel}
        className="panel"
        id="panel"
        tabIndex={-1}
        role={isTab(header) ? 'tabpanel' : 'region'}
        aria-labelledby={isTab(header) ? `tab-${shown}` : 'tool-name'}
      >
        <PanelContent shown={shown} storyEnd={!isClosed && <StoryEnd isDrawer={header.isDrawer} />} />
      </div>
      {inLesson && <PlaygroundTask />}
      <RunStoresContext value={stores}>
        <ErrorBoundary>{hasGuide && <SuggestionSource />}</ErrorBoundary>
      </RunStoresContext>
    </aside>
  );
}
