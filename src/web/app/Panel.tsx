// The one panel beside the scene: the story, the details of the selection, or a tool.
import { useEffect, useLayoutEffect, useRef } from 'react';
import type { KeyboardEvent } from 'react';
import { controls, front, panelOf, useStore } from '../store';
import type { Panel as PanelName, Tool } from '../store';
import { readPicked } from '../../scene/diagram/picked';
import { Counters } from '../panels/story/Counters';
import { Grip } from './Grip';
import { setDrawer, useDrawer } from '../store/drawer';
import { useStepScene } from '../store/stepScene';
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
  /** In a case, the story would give the cause away, so its tab leads back to the lesson. */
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

function ToolHead({ tool, home }: { readonly tool: Tool | 'yours' } & Pick<TabsProps, 'home'>) {
  const { labels } = useWords();
  return (
    <header className="tool-head">
      {tool === 'yours' && <YoursTabs />}
      <h2 id="tool-name">{tool === 'yours' ? labels.page[tool] : labels.tools[tool]}</h2>
      <button
        type="button"
        className="quiet"
        aria-label={labels.page.close}
        onClick={() => controls.show(home)}
      >
        ✕
      </button>
    </header>
  );
}

/** A lesson and the list of lessons are pages of their own. */
export function useShownPanel(): Exclude<PanelName, 'learn' | 'lesson'> {
  const chosen = useStore(({ settings }) => panelOf(settings));
  return chosen === 'learn' || chosen === 'lesson' ? 'story' : chosen;
}

export function Panel() {
  const home = useStepScene((step) => (step.isStoryHidden ? 'lesson' : 'story'));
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
    if (shown === 'story') return; // it chooses its own place
    // On a phone the whole drawer scrolls.
    for (const part of [aside.current, aside.current?.querySelector('.panel')]) part?.scrollTo(0, 0);
  }, [shown]);
  const isTool = shown !== 'story' && shown !== 'details';
  return (
    <aside ref={aside} className="panels" data-panel={shown} data-comparing={comparing} data-open={open}>
      <Edge />
      <Grip open={open} onMove={setDrawer} />
      {!isTool && <Tabs shown={shown} home={home} />}
      {isTool && <ToolHead tool={shown} home={home} />}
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
      {inLesson && <Task />}
      <KeptRun />
      {comparing ? shown !== 'compare' && <MetricsOfBoth /> : shown !== 'yours' && <Counters />}
    </aside>
  );
}
