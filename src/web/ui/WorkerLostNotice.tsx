// The notice shown when the engine's worker has ended unexpectedly. It says that the run goes on, or offers a
// restart.
import { controls } from '../store';
import type { Problem } from '../store';
import { restartWorker, retryMissingPart } from '../store/connection/workerRecovery';
import { clockText } from './clock';
import { focusPlayButton } from './focus';
import { ReloadButton } from './LoadError';
import { Notice } from './Notice';
import { useWords } from './words';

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
