// The notice shown when the engine's worker has ended unexpectedly. It says that the run goes on, or offers a
// restart.
import { controls } from '../../store/index.ts';
import type { Problem } from '../../store/index.ts';
import { restartWorker, retryMissingPart } from '../../store/connection/workerRecovery.ts';
import { clockText } from '../run/clock.ts';
import { focusPlayButton } from '../keyboard/focus.ts';
import { ReloadButton } from '../loading/LoadError.tsx';
import { Notice } from './Notice.tsx';
import { useWords } from '../words.tsx';

export function WorkerLostNotice({ now, at }: Extract<Problem, { kind: 'lost' }>) {
  const { trouble, labels } = useWords();
  const { goesOn, tryAgain } = trouble.lost;
  const restart = () => {
    focusPlayButton();
    if (now === 'partMissing') retryMissingPart();
    else restartWorker();
  };
  return (
    <Notice
      text={now === 'goesOn' ? goesOn(clockText(at)) : trouble.lost[now]}
      onClose={controls.dismissProblem}
    >
      {now === 'partMissing' && <ReloadButton otherwise={trouble.checkConnection} />}{' '}
      {now !== 'goesOn' && (
        <button type="button" onClick={restart}>
          {now === 'partMissing' ? labels.page.tryAgain : tryAgain}
        </button>
      )}
    </Notice>
  );
}
