// The rows at the foot of a phone's page: the counters or the latest step, which open the drawer; the answer; and
// "+", the world's menu, Type and the main button. Type replaces that last row with the key field.
import { flushSync } from 'react-dom';
import { ClosedFieldCountdown } from '../panels/key/FieldWaits.tsx';
import { Answer } from '../panels/key/Answer.tsx';
import { KeyField } from '../panels/key/KeyField.tsx';
import { AddButton, WorldIconButton, useHasKeyField } from '../panels/stage/StageControls.tsx';
import { useHasTourLink } from '../panels/stage/TourLink.tsx';
import { Counters, useHasCounted } from '../panels/story/Counters.tsx';
import { LatestStep, MainAction } from '../panels/story/Guide.tsx';
import { JobLine } from '../panels/story/job/lazyJob.tsx';
import { useAwaitsPlay, useChapters } from '../panels/story/useChapters.ts';
import { KeptRunBanner, useHasKeptRun } from '../panels/time/KeptRunBanner.tsx';
import { useChosenRun, useIsComparing } from '../store/runs/openRuns.ts';
import { ErrorBoundary, lazyComponent } from '../ui/loading/lazyComponent.tsx';
import { RunStoresContext } from '../ui/run/runStores.tsx';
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

interface Props {
  /** Whether the key field is shown in place of the buttons. */
  readonly isTyping: boolean;
  readonly onTyping: (isTyping: boolean) => void;
}

function ActionRow({ isTyping, onTyping }: Props) {
  const { field } = useWords().key;
  const hasKeyField = useHasKeyField();
  const stores = useChosenRun();
  const hasField = isTyping && hasKeyField;
  function toggleField(): void {
    flushSync(() => onTyping(!isTyping)); // a phone shows its keyboard only for a focus within the tap
    document.querySelector<HTMLElement>('.action-row input')?.focus({ preventScroll: true });
  }
  return (
    <div className="action-row">
      {hasField ? <KeyField hasTerminal /> : <AddButton />}
      {!hasField && <WorldIconButton />}
      {hasKeyField && (
        <button type="button" className="large type-button" onClick={toggleField}>
          {isTyping ? field.close : field.open}
          {!isTyping && <ClosedFieldCountdown />}
        </button>
      )}
      {!hasField && (
        <RunStoresContext value={stores}>
          <MainAction />
        </RunStoresContext>
      )}
    </div>
  );
}

export function PhoneBar(props: Props) {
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
        />
      </div>
      <ErrorBoundary>
        <Answer />
        <ActionRow {...props} />
      </ErrorBoundary>
    </section>
  );
}
