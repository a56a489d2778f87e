// The playground: header, scene, side panel, time bar, and the open dialog.
// Boundary: lazyPlayground.tsx loads this file.
import { useEffect, useMemo, useState } from 'react';
import type { CSSProperties, MouseEvent } from 'react';
import type { QueryProblem } from '../../runs/urls/query.ts';
import { beside, controls, useStateOf, useStore } from '../store/index.ts';
import { useDialogs } from '../ui/dialogs/dialogs.tsx';
import { toggleFullScreen } from '../ui/browser/fullScreen.ts';
import { useStageClearings } from '../store/page/clearStage.ts';
import { usePanelSize } from '../store/page/drawer.ts';
import { useIsComparing, useOpenRuns } from '../store/runs/openRuns.ts';
import { openDrawer, useDrawerPosition, useShownPanel } from './drawerState.ts';
import { useHasGuide } from '../store/page/settingsTab.ts';
import { PhoneBar } from './PhoneBar.tsx';
import { useHeightAboveKeyboard } from './useKeyboardViewport.ts';
import { ActionBar } from '../panels/stage/ActionBar.tsx';
import { TourLink } from '../panels/stage/TourLink.tsx';
import { usePanelWidth } from './PanelSplitter.tsx';
import { Header } from './Header.tsx';
import { useLagText, useReplayProgress, useHasRealClients, useIsServed } from '../ui/run/runStatus.ts';
import { useShortcuts } from '../ui/keyboard/shortcuts.ts';
import { lazyComponent } from '../ui/loading/lazyComponent.tsx';
import { PageNotices } from './Offline.tsx';
import { SidePanel } from './SidePanel.tsx';
import { Scene } from '../panels/stage/Scene.tsx';
import { TrafficRow } from '../panels/stage/TrafficRow.tsx';
import { Transport } from '../panels/time/Transport.tsx';
import { Announcer } from './Announcer.tsx';
import { CurrentDialog } from './CurrentDialog.tsx';
import { Present } from '../panels/present/Present.tsx';
import { Answer } from '../panels/key/Answer.tsx';
import { useWords } from '../ui/words.tsx';
import { scenarioNamed } from '../../runs/scenarios/index.ts';
import { shownView } from '../store/stage/views.ts';

const ServedNotices = lazyComponent(
  () => import('../panels/served/index.tsx').then((module) => module.ServedNotices),
  null,
);
const importComparison = () => import('../panels/compare/Comparison.tsx');
const MainWorldHeading = lazyComponent(
  () => importComparison().then((module) => module.MainWorldHeading),
  null,
);
const ComparedScene = lazyComponent(() => importComparison().then((module) => module.ComparedScene));

/**
 * Handles the skip link by focusing the panel. Following the link would overwrite the URL's hash, which holds
 * the run.
 */
function skipToPanel(event: MouseEvent): void {
  event.preventDefault();
  openDrawer();
}

/** The notices about a run of `hashslot serve`, if the page shows one or was asked for one. */
function ServedRow() {
  const isStandIn = useStore(({ opened }) => opened?.world.isStandIn === true);
  const isWatching = useIsServed() || isStandIn; // the notice also says that no servers run here
  return (
    isWatching && (
      <div className="served-notices" role="status">
        <ServedNotices />
      </div>
    )
  );
}

function usePageKeys(): void {
  const { open } = useDialogs();
  useShortcuts(
    useMemo(
      () => ({ '?': () => open('keys'), f: toggleFullScreen, p: () => controls.setPresenting(true) }),
      [open],
    ),
  );
}

/** Whether a phone shows two compared worlds one above the other. Only tall pictures stay side by side. */
function useIsComparisonStacked(): boolean {
  const isOtherAlone = useStateOf(beside, ({ nodes }) => nodes.length <= 1);
  const comparing = useIsComparing();
  return useStore((state) => {
    if (!comparing) return false;
    const view = shownView(state);
    return view === 'flow' ? isOtherAlone && state.nodes.length === 1 : view !== 'sequence';
  });
}

/** Returns the attributes by which the style sheets lay out the page. */
function usePageAttributes(isKeyFieldOpen: boolean) {
  const panel = useShownPanel();
  const drawer = useDrawerPosition();
  const isTyping = drawer === 'closed' ? isKeyFieldOpen : drawer !== null && panel === 'terminal';
  const height = useHeightAboveKeyboard(isTyping);
  return {
    'data-prefers-key-field': useStore(({ run }) => scenarioNamed(run?.preset)?.prefersKeyField === true),
    'data-beside': panel,
    'data-typing': panel === 'terminal',
    'data-field-open': drawer === 'closed' && isKeyFieldOpen,
    'data-keyboard': height !== null,
    'data-behind': useLagText(() => '') !== null,
    'data-computing': useReplayProgress() !== null,
    'data-programs': useHasRealClients(),
    'data-drawer': drawer ?? undefined,
    'data-guided': useHasGuide(),
    'data-wide': usePanelSize(({ isWide }) => isWide),
    'data-presenting': useStore((state) => state.presenting),
    'data-view': useStore((state) => state.view),
    'data-result': useOpenRuns(({ kind }) => kind === 'result'),
    'data-stacked': useIsComparisonStacked(),
    style: { '--chosen': `${usePanelWidth()}px`, height: height ?? undefined } as CSSProperties,
  };
}

export function Playground({ fallen }: { readonly fallen: readonly QueryProblem[] }) {
  const { labels } = useWords();
  const comparing = useIsComparing();
  const presenting = useStore((state) => state.presenting);
  const drawer = useDrawerPosition();
  const hasTerminalDrawer = useShownPanel() === 'terminal' && drawer !== null && drawer !== 'closed';
  const [isKeyFieldOpen, setKeyFieldOpen] = useState(false);
  useEffect(() => useStageClearings.subscribe(() => setKeyFieldOpen(false)), []);
  usePageKeys();
  return (
    <div className="page" {...usePageAttributes(isKeyFieldOpen)}>
      <a className="skip" href="#panel" onClick={skipToPanel}>
        {labels.page.skipToStory}
      </a>
      <PageNotices />
      <main className="main" aria-label={labels.stage.name} data-comparing={comparing}>
        <Scene fallen={fallen} name={comparing ? <MainWorldHeading /> : <ServedRow />} />
        {comparing && <ComparedScene />}
        <TrafficRow />
        {drawer === null && !presenting && (
          <div className="stage-controls">
            <ActionBar />
          </div>
        )}
        {hasTerminalDrawer && !presenting && <Answer />}
        <TourLink />
      </main>
      {drawer === 'closed' && !presenting && <PhoneBar isOpen={isKeyFieldOpen} setOpen={setKeyFieldOpen} />}
      <SidePanel />
      <Transport />
      {/* Last, so that the keyboard reaches the scene and its button first. */}
      <Header />
      <Announcer />
      <CurrentDialog />
      <Present />
    </div>
  );
}
