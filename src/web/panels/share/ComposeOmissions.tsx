// Lists what compose.yaml does not carry over from the run that is shared.
import { useEffect, useState } from 'react';
import { composeTexts, describeOmission } from '../../../export/compose/index.ts';
import type { Omission } from '../../../export/compose/deployment.ts';
import { useWords } from '../../ui/words.tsx';
import { queryDeployment } from './runAsText.ts';
import type { QueryableRun } from './runAsText.ts';

export function ComposeOmissions({ shared, id }: { readonly shared: QueryableRun; readonly id?: string }) {
  const { language } = useWords();
  const [omissions, setOmissions] = useState<readonly Omission[]>([]);
  useEffect(() => {
    const control = new AbortController();
    queryDeployment(shared).then(
      (deployment) => control.signal.aborted || setOmissions(deployment.omissions),
      () => undefined, // the button reports the same error
    );
    return () => control.abort();
  }, [shared]);
  const lines = omissions.map((omission) => describeOmission(omission, language));
  return (
    lines.length > 0 && (
      <div className="muted compose-omissions" id={id}>
        <p>{composeTexts[language].omitted}</p>
        <ul>
          {lines.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      </div>
    )
  );
}
