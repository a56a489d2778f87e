// The root of the audit panel, "What if". It shows what each loss would do and what is wrong, for the world on
// the stage or for the pasted output of real servers.
// Boundary: controls.ts parses and computes. The verdict is shown on the stage.
import { useEffect, useRef } from 'react';
import type { ReactNode } from 'react';
import { flawSentences } from '../logs/forms/inputFlaws.ts';
import type { Audit } from '../verdict/index.ts';
import { useStore } from '../../web/store/index.ts';
import { lazyComponent } from '../../web/ui/loading/lazyComponent.tsx';
import { auditHistoryEntries } from '../../web/store/saving/auditHistory.ts';
import { restoreAudit } from './controls.ts';
import { followStage, judgeStage } from './stage/followStage.ts';
import { StageFooter } from './stage/StageFooter.tsx';
import { StageSource } from './stage/StageSource.tsx';
import { auditTabs, isOfStage, useYourCluster } from './state.ts';
import type { AuditTab } from './state.ts';
import { useAuditWords } from './words.ts';
import { FindingsList } from './findings/FindingsList.tsx';
import { AuditFooter } from './AuditFooter.tsx';
import { PasteForm } from './paste/PasteForm.tsx';
import { useAuditDrawer } from './useAuditDrawer.ts';
import { LossesTab } from './losses/LossesTab.tsx';
import { addStyles } from '../../web/ui/loading/addStyles.ts';
import rowStyles from './rows.css?inline';
import styles from './yours.css?inline';

addStyles(styles + rowStyles);

const LogsTab = lazyComponent(() => import('./logs/LogsTab.tsx').then((module) => module.LogsTab));

const tabComponents: Readonly<
  Record<Exclude<AuditTab, 'logs'>, (props: { readonly audit: Audit }) => ReactNode>
> = {
  losses: LossesTab,
  findings: FindingsList,
};

/** The audit's tab buttons, which take the place of the name in the panel's header. */
export function YourClusterTabs() {
  const texts = useAuditWords().yours;
  const activeTab = useYourCluster(({ tab, pasting, audit }) => (audit && pasting === null ? tab : null));
  const hasLogs = useYourCluster(({ logs }) => logs !== null);
  if (activeTab === null) return null;
  return (
    <div className="segmented yours-tabs" role="group" aria-label={texts.tabs.name}>
      {auditTabs
        .filter((tab) => tab !== 'logs' || hasLogs)
        .map((tab) => (
          <button
            key={tab}
            type="button"
            aria-pressed={tab === activeTab}
            onClick={() => useYourCluster.setState({ tab })}
          >
            {texts.tabs[tab]}
          </button>
        ))}
    </div>
  );
}

function AuditResult({ audit }: { readonly audit: Audit }) {
  const activeTab = useYourCluster(({ tab }) => tab);
  const TabContent = tabComponents[activeTab === 'logs' ? 'losses' : activeTab];
  return (
    <>
      <TabContent audit={audit} />
      {audit.model.topology.isSimulated ? <StageFooter /> : <AuditFooter audit={audit} />}
    </>
  );
}

/** Announces the verdict to screen readers, since the stage's headline is not a live region. */
function VerdictAnnouncer() {
  const words = useAuditWords();
  const stageVerdict = useStore(({ verdict }) => verdict)?.say(words);
  return (
    <p className="unseen" role="status">
      {stageVerdict && `${stageVerdict.headline}. ${stageVerdict.line}`}
    </p>
  );
}

function UnreadFilesAlert() {
  const { language } = useAuditWords();
  const unread = useYourCluster((state) => state.unread);
  if (unread.length === 0) return null;
  return (
    <p className="refused" role="alert">
      {flawSentences(language)(unread).join(' ')}
    </p>
  );
}

export function YourClusterTool() {
  const texts = useAuditWords().yours;
  const audit = useYourCluster((state) => state.audit);
  const pasting = useYourCluster((state) => state.pasting);
  const column = useRef<HTMLDivElement>(null);
  const previousPasting = useRef(pasting);
  const tab = useYourCluster((state) => state.tab);
  const text = useYourCluster((state) => state.text);
  const lastPaste = useYourCluster((state) => state.lastPaste);
  const isReading = useYourCluster(({ progress }) => progress !== null);
  const isFixPlaying = useYourCluster(({ playedFix }) => playedFix !== null);
  useAuditDrawer(column);
  useEffect(() => {
    const world = useStore.getState().opened?.world;
    const isPasted =
      world && auditHistoryEntries.has(world.timeline) && !isOfStage(useYourCluster.getState());
    if (isPasted && !restoreAudit() && !useYourCluster.getState().audit) judgeStage();
    return followStage();
  }, []);
  useEffect(() => {
    const panel = column.current?.closest<HTMLElement>('.panel');
    panel?.scrollTo(0, 0);
    // The focused element has just been removed, so the focus moves here.
    if (previousPasting.current !== pasting) (panel?.querySelector('textarea') ?? panel)?.focus();
    previousPasting.current = pasting;
  }, [pasting, tab, text, isFixPlaying]);
  useEffect(() => {
    if (lastPaste) column.current?.closest('.panel')?.scrollTo(0, 0);
  }, [lastPaste]);
  return (
    <div ref={column} className="column yours">
      <UnreadFilesAlert />
      {isReading || (pasting === null && tab === 'logs') ? (
        <LogsTab />
      ) : pasting !== null ? (
        <PasteForm texts={texts} isMore={pasting === 'more'} />
      ) : audit ? (
        <AuditResult audit={audit} />
      ) : (
        <StageSource />
      )}
      <VerdictAnnouncer />
    </div>
  );
}
