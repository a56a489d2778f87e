// While the page shows the run of `hashslot serve`: the mark that says whether the picture is the present, and its notices.
import { useEffect, useState } from 'react';
import { controls, useStore } from '../../store';
import { useFollowing } from '../../store/servedState';
import { Notice } from '../../ui/Notice';
import { useWords } from '../../ui/words';

const forget = (): void => useFollowing.setState({ notSent: null, repointed: null });

function goLive(): void {
  forget();
  controls.goLive();
}

/** It stays the same element, so it keeps the focus. Once the stream is over, it leads to its last instant. */
export function LiveMark() {
  const { mark } = useWords().served;
  const isLive = useStore((state) => state.isLive);
  const { over, isBehind } = useFollowing();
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

/** Time to read a notice whose reason has passed, ms. */
const LINGERS_MS = 3000;

export function ServedNotices() {
  const texts = useWords().served;
  const { over, notSent, repointed, isBehind } = useFollowing();
  const [isClosed, setClosed] = useState(false);
  const isLive = useStore((state) => state.isLive);
  const isOfTiming = notSent === 'behind' || notSent === 'past';
  const isOutdated = isOfTiming && (over !== null || (isLive && !isBehind));
  useEffect(() => {
    const timer = isOutdated ? setTimeout(forget, LINGERS_MS) : undefined;
    return () => clearTimeout(timer);
  }, [isOutdated]);
  if (notSent)
    return (
      <Notice text={texts.notSent[notSent]} onClose={forget}>
        {notSent === 'past' && !over && (
          <button type="button" onClick={goLive}>
            {texts.mark.goLive}
          </button>
        )}
      </Notice>
    );
  if (repointed && !over) return <Notice text={texts.repointed(repointed)} onClose={forget} />;
  return over && !isClosed && <Notice text={texts.over[over]} onClose={() => setClosed(true)} />;
}
