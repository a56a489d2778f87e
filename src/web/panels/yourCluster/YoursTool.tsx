// The root of the audit panel. Users paste the output of their own servers, see what each loss would do and
// what is wrong, and export that.
// Boundary: controls.ts parses and computes. The verdict itself is shown on the stage.
import { useEffect, useRef } from 'react';
import type { ReactNode } from 'react';
import { flawSentences } from '../../../audit/logs/forms/flaws';
import type { Audit } from '../../../audit/verdict';
import { useStore } from '../../store';
import { part } from '../../ui/part';
import { recall } from './controls';
import { tabs, useYours } from './state';
import type { Tab } from './state';
import { useAuditWords } from './words';
import { FindingsList } from './FindingsList';
import { Foot } from './Foot';
import { Paste } from './Paste';
import { TakeHome } from './TakeHome';
import { useRoom } from './useRoom';
import { WhatIf } from './WhatIf';

const Logs = part(() => import('./Logs').then((loaded) => loaded.Logs));

const parts: Readonly<Record<Exclude<Tab, 'logs'>, (props: { readonly audit: Audit }) => ReactNode>> = {
  losses: WhatIf,
  findings: FindingsList,
  home: TakeHome,
};

/** The audit's tab buttons, which take the place of the name in the panel's header. */
export function YoursTabs() {
  const texts = useAuditWords().yours;
  const activeTab = useYours(({ tab, pasting, audit }) => (audit && pasting === null ? tab : null));
  const hasLogs = useYours(({ logs }) => logs !== null);
  if (activeTab === null) return null;
  return (
    <div className="yours-tabs" role="group" aria-label={texts.tabs.name}>
      {tabs
        .filter((tab) => tab !== 'logs' || hasLogs)
        .map((tab) => (
          <button
            key={tab}
            type="button"
            className="quiet"
            aria-pressed={tab === activeTab}
            onClick={() => useYours.setState({ tab })}
          >
            {texts.tabs[tab]}
          </button>
        ))}
    </div>
  );
}

function Read({ audit }: { readonly audit: Audit }) {
  const activeTab = useYours(({ tab }) => tab);
  const TabContent = parts[activeTab === 'logs' ? 'losses' : activeTab];
  return (
    <>
      <TabContent audit={audit} />
      <Foot audit={audit} withReport={activeTab !== 'home'} />
    </>
  );
}

/** Announces the verdict to screen readers, since the stage's headline is not a live region. */
function Announced() {
  const words = useAuditWords();
  const stageVerdict = useStore(({ verdict }) => verdict)?.(words);
  return (
    <p className="unseen" role="status">
      {stageVerdict && `${stageVerdict.headline}. ${stageVerdict.line}`}
    </p>
  );
}

function Unread() {
  const { language } = useAuditWords();
  const unread = useYours((state) => state.unread);
  if (unread.length === 0) return null;
  return (
    <p className="refused" role="alert">
      {flawSentences(language)(unread).join(' ')}
    </p>
  );
}

export function YoursTool() {
  const texts = useAuditWords().yours;
  const audit = useYours((state) => state.audit);
  const pasting = useYours((state) => state.pasting);
  const column = useRef<HTMLDivElement>(null);
  const previousPasting = useRef(pasting);
  const tab = useYours((state) => state.tab);
  const text = useYours((state) => state.text);
  const lastPaste = useYours((state) => state.lastPaste);
  const isReading = useYours(({ progress }) => progress !== null);
  useRoom(column);
  useEffect(() => void recall(), []);
  useEffect(() => {
    const panel = column.current?.closest<HTMLElement>('.panel');
    panel?.scrollTo(0, 0);
    // The focused element has just been removed, so the focus moves here.
    if (previousPasting.current !== pasting) (panel?.querySelector('textarea') ?? panel)?.focus();
    previousPasting.current = pasting;
  }, [pasting, tab, text]);
  useEffect(() => {
    if (lastPaste) column.current?.closest('.panel')?.scrollTo(0, 0);
  }, [lastPaste]);
  return (
    <div ref={column} className="column yours">
      <Unread />
      {isReading || (pasting === null && tab === 'logs') ? (
        <Logs />
      ) : audit && pasting === null ? (
        <Read audit={audit} />
      ) : (
        <Paste texts={texts} isMore={pasting === 'more'} />
      )}
      <Announced />
    </div>
  );
}
