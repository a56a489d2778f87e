// The page: head, scene, one panel beside it, time, and the open dialog.
import { useMemo } from 'react';
import type { CSSProperties, MouseEvent } from 'react';
import { TOUR } from '../../runs/share/query';
import type { QueryProblem } from '../../runs/share/query';
import { controls, homeOf, useStore } from '../store';
import { DialogProvider, useDialogs } from '../ui/dialogs';
import { toggleFullScreen } from '../ui/fullScreen';
import { useDrawer, useWide } from '../store/drawer';
import { useStepScene } from '../store/stepScene';
import { usePanelWidth } from './Edge';
import { Header } from './Header';
import { useBehind, useComputing, useHasPrograms, useIsServed } from '../ui/served';
import { useKeys } from '../ui/keys';
import { part } from '../ui/part';
import { PageNotices } from './Offline';
import type { Opened } from './open';
import { Panel, useShownPanel } from './Panel';
import { Scene } from '../panels/scene/Scene';
import { Transport } from '../panels/time/Transport';
import { AddressSync } from '../panels/share/AddressSync';
import { Announcer } from './Announcer';
import { DropTarget } from '../panels/share/DropTarget';
import { OpenDialog } from './OpenDialog';
import { Present } from '../panels/present/Present';
import { RefusedPage } from '../panels/share/RefusedPage';
import { LanguageProvider, useWords } from '../ui/words';

const ServedNotices = part(() => import('../panels/served').then((parts) => parts.ServedNotices), null);
const Tour = part(() => import('../panels/tour/Tour').then((parts) => parts.Tour));
const comparison = () => import('../panels/compare/Comparison');
const FrontName = part(() => comparison().then((parts) => parts.FrontName), null);
const OtherScene = part(() => comparison().then((parts) => parts.OtherScene));

/** The address names the run, so it does not name the panel. */
function toPanel(event: MouseEvent): void {
  event.preventDefault();
  document.getElementById('panel')?.focus();
}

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

function Layout({ fallen }: { readonly fallen: readonly QueryProblem[] }) {
  const { labels } = useWords();
  const { current, open } = useDialogs();
  const comparing = useStore((state) => state.comparing);
  const presenting = useStore((state) => state.presenting);
  const view = useStore((state) => state.view);
  const panel = useShownPanel();
  const isInStep = useStore(({ opened }) => homeOf(opened?.world) === 'lesson');
  const width = usePanelWidth();
  const isDrawerOpen = useDrawer();
  const isWide = useWide();
  const isBehind = useBehind(() => '') !== null;
  const isComputing = useComputing() !== null;
  const hasPrograms = useHasPrograms();
  const hasTerminal = useStepScene((step) => step.hasTerminal);
  const isPuzzle = useStepScene((step) => step.isPuzzle);
  useKeys(
    useMemo(
      () => ({ '?': () => open('keys'), f: toggleFullScreen, p: () => controls.present(true) }),
      [open],
    ),
  );
  return (
    <div
      className="page"
      data-beside={panel}
      data-lesson={panel === 'lesson' || (isInStep && !comparing && panel !== 'yours')}
      data-typing={panel === 'terminal' || (panel === 'lesson' && hasTerminal)}
      data-puzzle={isPuzzle}
      data-behind={isBehind}
      data-computing={isComputing}
      data-programs={hasPrograms}
      data-drawer={isDrawerOpen}
      data-wide={isWide}
      data-presenting={presenting}
      data-view={view}
      style={{ '--chosen': `${width}px` } as CSSProperties}
    >
      <a className="skip" href="#panel" onClick={toPanel}>
        {labels.page.skipToStory}
      </a>
      <PageNotices />
      <main className="main" aria-label={labels.stage.name} data-comparing={comparing}>
        <Scene fallen={fallen} name={comparing ? <FrontName /> : <ServedRow />} field={!presenting} />
        {comparing && <OtherScene />}
      </main>
      <Panel />
      <Transport />
      {/* Last, so that the keyboard reaches the scene and its button first. */}
      <Header />
      <AddressSync />
      <Announcer />
      <DropTarget />
      <Present />
      {current && <OpenDialog />}
    </div>
  );
}

const TourPage = () => (
  <>
    <Tour />
    <PageNotices />
    <AddressSync />
    <DropTarget />
  </>
);

export function Page({ first, fallen, refusal, query }: Opened) {
  const isTour = useStore(({ opened }) => (opened ? opened.world.lesson?.isTour : query.lesson === TOUR));
  return (
    <LanguageProvider first={first}>
      <DialogProvider>
        {refusal ? <RefusedPage refusal={refusal} /> : isTour ? <TourPage /> : <Layout fallen={fallen} />}
      </DialogProvider>
    </LanguageProvider>
  );
}
