// A banner that offers to reopen the run that the user left, in this visit or the last one. Also the notice
// that the browser refuses to store runs.
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { versionedIn } from '../../../engine/config.ts';
import { versionNames } from '../../../engine/versions/index.ts';
import type { KeptRun as Kept } from '../../../runs/share/kept.ts';
import { presetNamed } from '../../../runs/scenarios/presets.ts';
import { countActions } from '../../../runs/timeline/branches.ts';
import { Notice } from '../../ui/notices/Notice.tsx';
import { useWords } from '../../ui/words.tsx';
import { clockText } from '../../ui/run/clock.ts';
import { discardOfferedRun, reopenOfferedRun, reopenServedRun, useAutosave } from './autosave.ts';

/**
 * Returns the names of the server versions in a saved run, including those of later restarts and added
 * servers. If a compared run has other versions, those follow after a slash.
 */
function serverVersionsText({ config, branches, beside }: Kept): string {
  const started = branches
    .flatMap(({ own }) => own)
    .flatMap(({ action }) =>
      (action.type === 'restart' || action.type === 'add') && action.version
        ? [{ version: action.version }]
        : [],
    );
  const own = versionNames([...versionedIn(config), ...started]);
  const other = beside ? serverVersionsText(beside) : own;
  return other === own ? own : `${own} / ${other}`;
}

interface BannerProps {
  readonly onOpen: () => void;
  readonly onDiscard: () => void;
  readonly children: ReactNode;
}

function Banner({ onOpen, onDiscard, children }: BannerProps) {
  const texts = useWords().time;
  return (
    <aside className="kept" aria-label={texts.goBack}>
      <button type="button" className="link" onClick={onOpen}>
        {texts.goBack}
      </button>
      <p>{children}</p>
      <button type="button" className="link" aria-label={texts.discard} onClick={onDiscard}>
        <X />
      </button>
    </aside>
  );
}

export function StorageNotice() {
  const { notKept } = useWords().time;
  const isShown = useAutosave(({ notice }) => notice === 'shown');
  return isShown && <Notice text={notKept} onClose={() => useAutosave.setState({ notice: 'closed' })} />;
}

export const useHasKeptRun = (): boolean => useAutosave(({ offered, served }) => Boolean(offered ?? served));

export function KeptRunBanner() {
  const { labels, scenarios, time: texts } = useWords();
  const { offered: kept, served } = useAutosave();
  // Offer whichever run was left last.
  if (served && (!kept || kept === served.before))
    return (
      <Banner onOpen={() => void reopenServedRun()} onDiscard={() => useAutosave.setState({ served: null })}>
        <span>hashslot serve</span>
      </Banner>
    );
  if (!kept) return null;
  const preset = presetNamed(kept.preset ?? '');
  const count = countActions(kept.branches) - kept.given;
  const run = texts.kept(preset ? scenarios[preset.name].title : labels.own, count, clockText(kept.at));
  return (
    <Banner onOpen={() => reopenOfferedRun(kept)} onDiscard={() => void discardOfferedRun()}>
      <span>{serverVersionsText(kept)}</span>
      <span>{` · ${run}`}</span>
    </Banner>
  );
}
