// The root component of index.html. It shows either the playground (header, scene, side panel, time bar) or
// the lessons, and the open dialog.
import { useEffect, useMemo } from 'react';
import type { CSSProperties, MouseEvent } from 'react';
import type { QueryProblem } from '../../runs/share/query';
import { controls, homeOf, panelOf, useStore } from '../store';
import type { State } from '../store';
import { DialogProvider, useDialogs } from '../ui/dialogs';
import { toggleFullScreen } from '../ui/fullScreen';
import { useDrawer, useWide } from '../store/drawer';
import { usePanelWidth } from './Edge';
import { FirstStep } from './FirstStep';
import { Header } from './Header';
import { useBehind, useComputing, useHasPrograms, useIsServed } from '../ui/served';
import { useKeys } from '../ui/keys';
import { part } from '../ui/part';
import { PageNotices } from './Offline';
import type { Opened } from './open';
import { Panel, useShownPanel } from './Panel';
import { Scene } from '../panels/scene/Scene';
import { TrafficRow, useHasTraffic } from '../panels/scene/TrafficRow';
import { Transport } from '../panels/time/Transport';
import { AddressSync } from '../panels/share/AddressSync';
import { Announcer } from './Announcer';
import { DropTarget } from '../panels/share/DropTarget';
import { OpenDialog } from './OpenDialog';
import { Present } from '../panels/present/Present';
import { RefusedPage } from '../panels/share/RefusedPage';
import { ShareNotices } from '../panels/share/ShareNotices';
import { keepRuns } from '../panels/time/keeping';
import { NoCourse } from '../ui/NoCourse';
import { Notices, Problem } from '../ui/Trouble';
import { CommonMenu } from './menus';
import { LanguageProvider, useWords } from '../ui/words';
import { scenarioNamed } from '../../runs/share/scenarios';
import { shownView } from '../store/views';

const ServedNotices = part(() => import('../panels/served').then((module) => module.ServedNotices), null);
const Course = part(() => import('../panels/learn').then((module) => module.Course), <NoCourse />);
const comparison = () => import('../panels/compare/Comparison');
const FrontName = part(() => comparison().then((module) => module.FrontName), null);
const OtherScene = part(() => comparison().then((module) => module.OtherScene));

/**
 * Handles the skip link by focusing the panel. Following the link would overwrite the URL's hash, which holds
 * the run.
 */
function toPanel(event: MouseEvent): void {
  event.preventDefault();
  document.getElementById('panel')?.focus();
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
  useKeys(
    useMemo(
      () => ({ '?': () => open('keys'), f: toggleFullScreen, p: () => controls.present(true) }),
      [open],
    ),
  );
}

function Playground({ fallen }: { readonly fallen: readonly QueryProblem[] }) {
  const { labels } = useWords();
  const comparing = useStore((state) => state.comparing);
  const presenting = useStore((state) => state.presenting);
  const view = useStore((state) => state.view);
  const shown = useStore(shownView);
  const prefersKeyField = useStore(({ run }) => scenarioNamed(run?.preset)?.prefersKeyField === true);
  const panel = useShownPanel();
  const width = usePanelWidth();
  const isDrawerOpen = useDrawer();
  const isWide = useWide();
  const isBehind = useBehind(() => '') !== null;
  const isComputing = useComputing() !== null;
  const hasPrograms = useHasPrograms();
  const hasTraffic = useHasTraffic();
  usePageKeys();
  return (
    <div
      className="page"
      data-prefers-key-field={prefersKeyField}
      data-beside={panel}
      data-typing={panel === 'terminal'}
      data-behind={isBehind}
      data-computing={isComputing}
      data-programs={hasPrograms}
      data-drawer={isDrawerOpen}
      data-wide={isWide}
      data-presenting={presenting}
      data-view={view}
      data-compared-in={comparing ? shown : undefined}
      style={{ '--chosen': `${width}px` } as CSSProperties}
    >
      <a className="skip" href="#panel" onClick={toPanel}>
        {labels.page.skipToStory}
      </a>
      <PageNotices />
      <main
        className="main"
        aria-label={labels.stage.name}
        data-comparing={comparing}
        data-traffic={hasTraffic}
      >
        <Scene fallen={fallen} name={comparing ? <FrontName /> : <ServedRow />} field={!presenting} />
        {comparing && <OtherScene />}
        <TrafficRow />
      </main>
      <Panel />
      <Transport />
      {/* Last, so that the keyboard reaches the scene and its button first. */}
      <Header />
      <Announcer />
      <OpenDialog />
      <Present />
    </div>
  );
}

function CoursePage({ fallen }: Pick<Opened, 'fallen'>) {
  const presenting = useStore((state) => state.presenting);
  return (
    <div className="course" data-presenting={presenting}>
      <PageNotices />
      <FirstStep />
      <Course menu={<CommonMenu />} />
      <div className="trouble" role="status">
        <Notices fallen={fallen} />
        <Problem />
        <ShareNotices />
      </div>
      <Announcer />
      <OpenDialog />
    </div>
  );
}

/**
 * Whether the page shows the lessons instead of the playground. Present has no tools, so there a task is
 * always shown as its lesson.
 */
function isTeaching({ settings, opened, presenting }: State): boolean {
  const panel = panelOf(settings);
  return panel === 'learn' || (homeOf(opened?.world) === 'lesson' && (panel === 'lesson' || presenting));
}

function Shown({ fallen, query }: Opened) {
  const showsLessons = useStore((state) => (state.opened ? isTeaching(state) : query.lesson !== null));
  useEffect(keepRuns, []);
  return (
    <>
      {showsLessons ? <CoursePage fallen={fallen} /> : <Playground fallen={fallen} />}
      <AddressSync />
      <DropTarget />
    </>
  );
}

export function Page(opened: Opened) {
  const { first, refusal } = opened;
  return (
    <LanguageProvider first={first}>
      <DialogProvider>{refusal ? <RefusedPage refusal={refusal} /> : <Shown {...opened} />}</DialogProvider>
    </LanguageProvider>
  );
}
