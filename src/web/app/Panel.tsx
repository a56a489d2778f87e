// The one panel beside the scene: the story, the details of the selection, or a tool.
import { useEffect, useLayoutEffect, useRef } from 'react';
import type { KeyboardEvent } from 'react';
import { controls, front, homeOf, panelOf, useStore } from '../store';
import type { Panel as PanelName, Tool } from '../store';
import { readPicked } from '../../scene/diagram/picked';
import { Counters } from '../panels/story/Counters';
import { Grip } from './Grip';
import { setDrawer, useDrawer } from '../store/drawer';
import { useChosenRun } from '../store/chosenRun';
import { ErrorBoundary, part } from '../ui/part';
import { RunStoresContext } from '../ui/runStores';
import { Edge } from './Edge';
import { KeptRun } from '../panels/time/KeptRun';
import { OpenTool, Task } from './OpenTool';
import { Story } from '../panels/story/Story';
import { useWords } from '../ui/words';

const Details = part(() => import('../panels/details').then((parts) => parts.Details));
const YoursTabs = part(
  () => import('../panels/yourCluster/YoursTool').then((parts) => parts.YoursTabs),
  null,
);
const comparison = () => import('../panels/compare/Comparison');
const MetricsOfBoth = part(() => comparison().then((parts) => parts.MetricsOfBoth), null);
const WhoseStory = part(() => comparison().then((parts) => parts.WhoseStory), null);

interface TabsProps {
  readonly shown: PanelName;
  /** The story, or the step of a lesson in its place. */
  readonly home: 'story' | 'lesson';
}

function Tabs({ shown, home }: TabsProps) {
  const { labels } = useWords();
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return;
    const next = shown === 'details' ? home : 'details';
    controls.show(next);
    document.getElementById(`tab-${next}`)?.focus();
  };
  return (
    <div className="tabs" role="tablist" aria-label={labels.tabs.name}>
      {([home, 'details'] as const).map((name) => (
        <button
          key={name}
          type="button"
          role="tab"
          id={`tab-${name}`}
          aria-selected={shown === name}
          aria-controls="panel"
          tabIndex={shown === name ? 0 : -1}
          onClick={() => controls.show(name)}
          onKeyDown={onKeyDown}
        >
          {labels.tabs[name]}
        </button>
      ))}
    </div>
  );
}

function ToolHead({ tool }: { readonly tool: Tool | 'learn' | 'yours' }) {
  const { labels } = useWords();
  return (
    <header className="tool-head">
      {tool === 'yours' && <YoursTabs />}
      <h2 id="tool-name">{tool === 'learn' || tool === 'yours' ? labels.page[tool] : labels.tools[tool]}</h2>
      <button type="button" className="quiet" aria-label={labels.page.close} onClick={controls.goHome}>
        ✕
      </button>
    </header>
  );
}

export function useShownPanel(): PanelName {
  return useStore(({ settings, opened }) => {
    const chosen = panelOf(settings);
    return chosen === 'lesson' && opened ? homeOf(opened.world) : chosen; // until a run is open, the address knows better
  });
}

export function Panel() {
  const home = useStore(({ opened }) => homeOf(opened?.world));
  const shown = useShownPanel();
  const inLesson = useStore(({ opened }) => opened?.world.lesson !== undefined);
  const comparing = useStore((state) => state.comparing);
  const open = useDrawer();
  const stores = useChosenRun();
  const picked = useStore(({ selection }) => readPicked(selection) && selection);
  useEffect(() => {
    if (picked !== null) controls.show('details'); // a selection from the stage is shown nowhere else
  }, [picked]);
  const aside = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (shown === 'story' || shown === 'lesson') return; // they choose their own place
    // On a phone the whole drawer scrolls.
    for (const part of [aside.current, aside.current?.querySelector('.panel')]) part?.scrollTo(0, 0);
  }, [shown]);
  const isTool = shown !== 'story' && shown !== 'details';
  return (
    <aside ref={aside} className="panels" data-panel={shown} data-comparing={comparing} data-open={open}>
      <Edge />
      <Grip open={open} onMove={setDrawer} />
      {!isTool && <Tabs shown={shown} home={home} />}
      {isTool && shown !== 'lesson' && <ToolHead tool={shown} />}
      <div
        className="panel"
        id="panel"
        tabIndex={-1}
        role={isTool ? 'region' : 'tabpanel'}
        aria-labelledby={isTool ? 'tool-name' : `tab-${shown}`}
      >
        {comparing && shown === 'terminal' && <WhoseStory isTerminal />}
        {isTool ? (
          <RunStoresContext value={shown === 'terminal' ? stores : front}>
            <OpenTool tool={shown} />
          </RunStoresContext>
        ) : (
          <>
            {comparing && <WhoseStory />}
            <RunStoresContext value={stores}>
              {shown === 'story' ? (
                <ErrorBoundary>
                  <Story />
                </ErrorBoundary>
              ) : (
                <Details />
              )}
            </RunStoresContext>
          </>
        )}
      </div>
      {inLesson && shown !== 'lesson' && shown !== 'learn' && <Task />}
      <KeptRun />
      {comparing ? shown !== 'compare' && <MetricsOfBoth /> : shown !== 'yours' && <Counters />}
    </aside>
  );
}
