// The rows at the foot of a phone's page: the counters or the latest step, which open the drawer, and the action
// bar.
import { ChevronUp } from 'lucide-react';
import { ActionBar } from '../panels/stage/ActionBar.tsx';
import type { FieldToggle } from '../panels/stage/ActionBar.tsx';
import { useHasTourLink } from '../panels/stage/TourLink.tsx';
import { Counters, useHasCounted } from '../panels/story/Counters.tsx';
import { LatestStep } from '../panels/story/Guide.tsx';
import { JobLine } from '../panels/story/job/lazyJob.tsx';
import { useChapters } from '../panels/story/useChapters.ts';
import { useAwaitsPlay } from '../panels/story/useStoryExtras.ts';
import { KeptRunBanner, useHasKeptRun } from '../panels/time/KeptRunBanner.tsx';
import { useIsComparing } from '../store/runs/openRuns.ts';
import { ErrorBoundary, lazyComponent } from '../ui/loading/lazyComponent.tsx';
import { useWords } from '../ui/words.tsx';
import { openDrawer } from './drawerState.ts';

const ResultLine = lazyComponent(
  () => import('../panels/compare/Comparison.tsx').then((module) => module.ResultLine),
  null,
);

function Status() {
  const comparing = useIsComparing();
  const hasCounted = useHasCounted();
  const hasKeptRun = useHasKeptRun();
  const hasTourLink = useHasTourLink();
  const awaitsPlay = useAwaitsPlay(useChapters());
  if (awaitsPlay) return <LatestStep />;
  if (comparing) return <ResultLine />;
  if (hasKeptRun) return <KeptRunBanner />;
  if (hasCounted)
    return (
      <JobLine>
        <Counters />
      </JobLine>
    );
  return !hasTourLink && <LatestStep />;
}

export function PhoneBar(toggle: FieldToggle) {
  const { labels, menus } = useWords();
  return (
    <section className="phone-bar" aria-label={menus.guide}>
      <div className="status-line">
        <ErrorBoundary>
          <Status />
        </ErrorBoundary>
        <button
          type="button"
          className="link drawer-opener"
          aria-label={labels.page.drawer}
          aria-controls="panel"
          onClick={openDrawer}
        >
          <ChevronUp />
        </button>
      </div>
      <ActionBar toggle={toggle} />
    </section>
  );
}
