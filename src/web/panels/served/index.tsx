// The "Live" button and the notices that the page shows for a run of `hashslot serve`.
import { useEffect, useState } from 'react';
import { controls, useStore } from '../../store/index.ts';
import { useServedConnection } from '../../store/runs/servedState.ts';
import { Notice } from '../../ui/notices/Notice.tsx';
import { useWords } from '../../ui/words.tsx';

const clearServedNotices = (): void => useServedConnection.setState({ notSent: null, repointed: null });

function goLive(): void {
  clearServedNotices();
  controls.goLive();
}

/**
 * The button that shows whether the page is at the servers' present, and goes there when pressed. It stays
 * the same element in all states, so it keeps the focus. After the stream has ended, it goes to the last
 * instant.
 */
export function LiveButton() {
  const { mark } = useWords().served;
  const isLive = useStore((state) => state.isLive);
  const { over, isBehind } = useServedConnection();
  if (over === 'absent') return null;
  const state = (over === 'missed' ? 'ended' : over) ?? (!isLive ? 'goLive' : isBehind ? 'behind' : 'live');
  return (
    <button
      type="button"
      className="live-mark"
      data-state={state}
      aria-disabled={isLive}
      onClick={isLive ? undefined : goLive}
    >
      {mark[state]}
    </button>
  );
}

/** How long a notice stays after its cause has passed, so that it can be read. */
const NOTICE_LINGER_MS = 3000;

/**
 * Shows at most one notice: that an action was not sent, that clients have a new master, or that the stream has
 * ended.
 */
export function ServedNotices() {
  const texts = useWords().served;
  const { over, notSent, repointed, isBehind } = useServedConnection();
  const [isClosed, setClosed] = useState(false);
  const isLive = useStore((state) => state.isLive);
  const isAboutTiming = notSent === 'behind' || notSent === 'past';
  const isOutdated = isAboutTiming && (over !== null || (isLive && !isBehind));
  useEffect(() => {
    const timer = isOutdated ? setTimeout(clearServedNotices, NOTICE_LINGER_MS) : undefined;
    return () => clearTimeout(timer);
  }, [isOutdated]);
  if (notSent)
    return (
      <Notice text={texts.notSent[notSent]} onClose={clearServedNotices}>
        {notSent === 'past' && !over && (
          <button type="button" onClick={goLive}>
            {texts.mark.goLive}
          </button>
        )}
      </Notice>
    );
  if (repointed && !over) return <Notice text={texts.repointed(repointed)} onClose={clearServedNotices} />;
  return over && !isClosed && <Notice text={texts.over[over]} onClose={() => setClosed(true)} />;
}
