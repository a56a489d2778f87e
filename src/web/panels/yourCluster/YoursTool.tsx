// A person's own cluster beside the scene: paste it, see what is wrong with it, and what each loss would do.
// Boundary: store/yours.ts reads and computes.
import { useState } from 'react';
import type { ReactNode } from 'react';
import type { YoursTexts } from '../../../i18n';
import { useYours } from '../../store/yours';
import { FindingsList } from './FindingsList';
import { Paste } from './Paste';
import { Servers } from './Servers';
import { TakeHome } from './TakeHome';
import { WhatIf } from './WhatIf';
import { useWords } from '../../ui/words';

const tabs = ['losses', 'findings', 'servers', 'home'] as const;
type Tab = (typeof tabs)[number];

const parts: Readonly<Record<Tab, (props: { readonly texts: YoursTexts }) => ReactNode>> = {
  losses: WhatIf,
  findings: FindingsList,
  servers: Servers,
  home: TakeHome,
};

function Read({ texts, change }: { readonly texts: YoursTexts; readonly change: () => void }) {
  const topology = useYours((state) => state.topology);
  const [shown, show] = useState<Tab>('losses');
  if (!topology) return null;
  const Part = parts[shown];
  const { servers, sentinels, read, unread } = topology;
  return (
    <>
      <p className="muted">
        {texts.from(servers.length + sentinels.length, read)} {texts.stays}{' '}
        <button type="button" className="term" onClick={change}>
          {texts.another}
        </button>
        {unread.length > 0 && (
          <>
            {' '}
            <button type="button" className="term" onClick={() => show('findings')}>
              {texts.unread(unread.length)}
            </button>
          </>
        )}
      </p>
      <div className="yours-tabs" role="group" aria-label={texts.tabs.name}>
        {tabs.map((tab) => (
          <button
            key={tab}
            type="button"
            className="quiet"
            aria-pressed={tab === shown}
            onClick={() => show(tab)}
          >
            {texts.tabs[tab]}
          </button>
        ))}
      </div>
      <Part texts={texts} />
    </>
  );
}

export function YoursTool() {
  const texts = useWords().yours;
  const isRead = useYours((state) => state.topology !== null);
  const [isChanging, setChanging] = useState(false);
  return (
    <div className="column yours">
      {isRead && !isChanging ? (
        <Read texts={texts} change={() => setChanging(true)} />
      ) : (
        <Paste texts={texts} done={() => setChanging(false)} />
      )}
    </div>
  );
}
