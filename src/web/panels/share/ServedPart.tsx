// The warning at the top of the Share dialog for a run with real programs. It says what the shared copy
// contains, and whether the copy ends before the servers' present.
import { isAnonymous } from '../../../runs/share/nameless';
import type { SharedRun } from '../../../runs/share/run';
import { useStore } from '../../store';
import { BEHIND_US } from '../../store/session';
import { useFollowing } from '../../store/servedState';
import { useRunLive } from '../../ui/runStores';
import { minutes } from '../../ui/served';
import { useWords } from '../../ui/words';

interface Props {
  /** The copy to share. Undefined while it is being made. */
  readonly run: SharedRun | undefined;
  readonly serversAt: number;
  readonly catchUp: () => void;
}

export function ServedPart({ run, serversAt, catchUp }: Props) {
  const texts = useWords().served.share;
  const served = useStore(({ opened }) => opened?.world.served);
  const hasEnded = useFollowing(({ over }) => over === 'ended' || over === 'missed');
  const at = useRunLive((live) => minutes(live.at));
  const sentences = [
    served && !hasEnded && texts.copy,
    texts.data,
    served && run && !isAnonymous(run.config) && texts.names,
  ];
  return (
    <>
      <p className="share-warning">{sentences.filter(Boolean).join(' ')}</p>
      {served && !run && <p>{texts.waiting(at, minutes(Math.max(serversAt, served.now)))}</p>}
      {served && run && serversAt - run.at > BEHIND_US && (
        <p className="notice share-earlier">
          {texts.earlier(minutes(run.at), minutes(serversAt))}
          {!(served.isOver && run.at >= served.until) && (
            <button type="button" onClick={catchUp}>
              {texts.present}
            </button>
          )}
        </p>
      )}
    </>
  );
}
