// A notice for runs whose settings or actions set a client output buffer limit that simulated clients do not
// obey.
import { useMemo, useState } from 'react';
import { outputLimitsOfAction, outputLimitsOfConfig } from '../../../runs/transcript/outputLimits.ts';
import { Notice } from '../../ui/notices/Notice.tsx';
import { useRunState } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';

export function OutputLimitNotice() {
  const { transcript } = useWords().share;
  const config = useRunState(({ run }) => run?.config);
  const number = useRunState(({ run }) => run?.number);
  const actions = useRunState(({ strip }) => strip.actions);
  const [closedIn, setClosedIn] = useState<number>();
  const hint = useMemo(
    () =>
      config &&
      (actions.flatMap(({ action }) => outputLimitsOfAction(action)).at(-1) ??
        outputLimitsOfConfig(config)[0]),
    [config, actions],
  );
  if (!hint || closedIn === number) return null;
  return <Notice text={transcript.hint({ ...hint, line: 1 })} onClose={() => setClosedIn(number)} />;
}
