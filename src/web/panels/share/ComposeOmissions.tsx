// Lists what compose.yaml does not carry over from the run that is shared.
import { useEffect, useState } from 'react';
import { composeTexts } from '../../../export/compose';
import type { Omission } from '../../../i18n/compose';
import type { Replay } from '../../store/replay';
import { useWords } from '../../ui/words';
import { deploymentOf } from './texts';

export function ComposeOmissions({ shared, id }: { readonly shared: Replay; readonly id: string }) {
  const texts = composeTexts[useWords().language];
  const [omissions, setOmissions] = useState<readonly Omission[]>([]);
  useEffect(() => {
    const control = new AbortController();
    deploymentOf(shared).then(
      (deployment) => control.signal.aborted || setOmissions(deployment.omissions),
      () => undefined, // the button reports the same error
    );
    return () => control.abort();
  }, [shared]);
  const lines = omissions.map(texts.omission);
  return (
    lines.length > 0 && (
      <div className="muted compose-omissions" id={id}>
        <p>{texts.omitted}</p>
        <ul>
          {lines.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      </div>
    )
  );
}
