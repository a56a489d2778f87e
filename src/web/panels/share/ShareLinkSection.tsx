// The link section of the Share dialog: the run's URL, a Copy button, the URL's length, and a checkbox for
// autoplay.
import { useEffect, useState } from 'react';
import type { ShareDialogTexts } from '../../../i18n/texts/panels/shareDialog.ts';
import { limits } from '../../../runs/share/refusal.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { isLocal } from '../../../runs/urls/snippet.ts';
import { useIsServed } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';
import type { CopyState } from '../../ui/controls/copyFeedback.tsx';
import { LinkField } from './dialogControls.tsx';
import { shareUrlOf } from './exportRun.ts';
import { Checkbox } from '../../ui/controls/inputs.tsx';

interface Props {
  readonly run: SharedRun;
  readonly texts: ShareDialogTexts;
  readonly copying: CopyState;
}

/**
 * Returns the run's share URL. It is undefined while it is being built, and null if the run is too large for
 * a link.
 */
function useShareUrl(
  run: SharedRun,
  plays: boolean,
  attempt: CopyState['attempt'],
): string | null | undefined {
  const [address, setAddress] = useState<string | null>();
  useEffect(() => {
    let isCurrent = true;
    attempt(async () => {
      const url = await shareUrlOf({ ...run, view: { ...run.view, playing: plays } });
      if (isCurrent) setAddress(url);
    });
    return () => {
      isCurrent = false;
    };
  }, [run, plays, attempt]);
  return address;
}

export function ShareLinkSection({ run, texts: { link, local }, copying }: Props) {
  const [plays, setPlays] = useState(run.view.playing);
  const address = useShareUrl(run, plays, copying.attempt);
  const isServed = useIsServed();
  const { served } = useWords();
  const branchCount = run.branches?.all.length ?? 1;
  const linkedCount = run.branches?.compared === undefined ? 1 : 2;
  const length = address?.length ?? 0;
  return (
    <section className="share-part" aria-label={link.heading}>
      {address === null ? (
        <p className="notice">{link.tooLong}</p>
      ) : (
        <>
          <LinkField address={address} label={link.field} isPrimary={!isServed} copying={copying} />
          <div className="control-row share-about">
            <Checkbox label={link.plays} checked={plays} onChange={setPlays} />
            <span className="muted">{length > 0 && link.length(length)}</span>
          </div>
          {branchCount > linkedCount && <p className="muted">{link.oneBranch(branchCount)}</p>}
          {isLocal(location.href) && <p className="share-warning">{isServed ? served.share.link : local}</p>}
          {length > limits.comfortable && <p className="notice">{link.long}</p>}
        </>
      )}
    </section>
  );
}
