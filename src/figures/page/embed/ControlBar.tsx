// The control bar below an embedded figure: Play or Replay, the optional time track, and a link to the
// playground.
import { ArrowUpRight } from 'lucide-react';
import { useEffect, useState } from 'react';
import { namingFields, setKeyNamesParameter } from '../../../runs/urls/address.ts';
import { Track } from '../../../web/panels/time/Track.tsx';
import { PlayButton } from '../../../web/panels/time/PlayButton.tsx';
import { useFigureEnd } from '../../../web/store/figure/figureEndStore.ts';
import { pageAddress } from '../../../web/store/browserHistory.ts';
import { focusPlayButton } from '../../../web/ui/keyboard/focus.ts';
import { isSharedRunHash } from '../../../web/ui/run/pageUrl.ts';
import { RunVersion } from '../../../web/ui/controls/RunVersion.tsx';
import { useRunState } from '../../../web/ui/run/runStores.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { filterUserActions } from '../../../web/panels/time/actionText.ts';
import { replay } from './figureEnd.ts';
import { linkToRun, playgroundUrl } from './playgroundUrl.ts';
import { hasTranscript } from './figureHash.ts';

/**
 * The link that opens the figure's run in the playground. It reuses the iframe's own URL, unless the run is a
 * transcript or the reader has acted. Encoding a run is asynchronous, so the link is prepared before the
 * click: on a pause, an action, hover and focus.
 */
function PlaygroundLink() {
  const run = useRunState((state) => state.run?.number);
  const isPaused = useRunState(({ playing, isJumping }) => !playing && !isJumping);
  const actionCount = useRunState(({ branches, strip }) => filterUserActions(branches, strip.actions).length);
  const keyNames = useRunState((state) => state.run?.config['key-names'] ?? 'app');
  const needsLink = actionCount > 0 || hasTranscript();
  const [link, setLink] = useState<string | null>(null);
  const [refreshCount, setRefreshCount] = useState(0);
  useEffect(() => {
    if (!needsLink || run === undefined) return;
    let isCurrent = true;
    void linkToRun().then((newLink) => isCurrent && setLink(newLink));
    return () => {
      isCurrent = false;
    };
  }, [needsLink, run, actionCount, isPaused, refreshCount]);
  const refreshLink = () => setRefreshCount(refreshCount + 1);
  const hash = needsLink ? (link ? new URL(link).hash : '') : pageAddress().hash;
  const search = new URLSearchParams(pageAddress().search);
  search.delete('terms');
  if (needsLink) for (const field of [...namingFields, 'autoplay', 'until', 'setting']) search.delete(field);
  else if (!isSharedRunHash(hash) && !search.has('lesson')) setKeyNamesParameter(search, keyNames);
  return (
    <a
      className="whole-page"
      href={`${playgroundUrl}?${search.toString()}${hash}`}
      target="_blank"
      rel="noreferrer"
      onPointerEnter={refreshLink}
      onFocus={refreshLink}
    >
      hashslot
      <ArrowUpRight />
    </a>
  );
}

export function ControlBar({ hasTrack }: { readonly hasTrack: boolean }) {
  const { labels, embed } = useWords();
  const { isEnd, goesOn } = useFigureEnd();
  return (
    <>
      <section className="transport" aria-label={labels.transport.name}>
        <PlayButton onReplay={isEnd && !goesOn ? replay : undefined} />
        {goesOn && (
          <button type="button" className="replay" onClick={() => (focusPlayButton(), replay())}>
            {embed.replay}
          </button>
        )}
        {hasTrack && <Track />}
        <RunVersion />
      </section>
      <PlaygroundLink />
    </>
  );
}
