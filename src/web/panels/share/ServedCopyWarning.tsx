// The warning at the top of the Share dialog for a run with real programs. It says what the shared copy
// contains, and whether the copy ends before the servers' present.
import { isAnonymous } from '../../../runs/privacy/privateNames.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { useStore } from '../../store/index.ts';
import { MAX_PICTURE_LAG_US } from '../../store/connection/session.ts';
import { useServedConnection } from '../../store/runs/servedState.ts';
import { useRunLive } from '../../ui/run/runStores.tsx';
import { formatMinutes } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';

interface Props {
  /** The copy of the served run that will be shared. Undefined while it is being made. */
  readonly run: SharedRun | undefined;
  readonly serversAt: number;
  readonly catchUp: () => void;
}

export function ServedCopyWarning({ run, serversAt, catchUp }: Props) {
  const texts = useWords().served.share;
  const served = useStore(({ opened }) => opened?.world.served);
  const hasEnded = useServedConnection(({ over }) => over === 'ended' || over === 'missed');
  const at = useRunLive((live) => formatMinutes(live.at));
  const sentences = [
    served && !hasEnded && texts.copy,
    texts.data,
    served && run && !isAnonymous(run.config) && texts.names,
  ];
  return (
    <>
      <p className="share-warning">{sentences.filter(Boolean).join(' ')}</p>
      {served && !run && <p>{texts.waiting(at, formatMinutes(Math.max(serversAt, served.now)))}</p>}
      {served && run && serversAt - run.at > MAX_PICTURE_LAG_US && (
        <p className="notice share-earlier">
          {texts.earlier(formatMinutes(run.at), formatMinutes(serversAt))}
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
