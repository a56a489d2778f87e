// A list of commands, each with the server on which to run it.
import type { CommandStep } from '../findings/findings.ts';
import { withoutMadeUpIps } from '../read/simulated.ts';
import { isOfStage, useYourCluster } from './state.ts';
import { useAuditWords } from './words.ts';

interface Props {
  readonly steps: readonly CommandStep[];
  /** An explanation for each step, in the same order. */
  readonly notes?: readonly string[];
}

export function CommandList({ steps, notes }: Props) {
  const { findings } = useAuditWords();
  const isSimulated = useYourCluster(isOfStage);
  const lineOf = ({ argv }: CommandStep) => (isSimulated ? withoutMadeUpIps(argv.join(' ')) : argv.join(' '));
  if (steps.length === 0) return null;
  return (
    <ol className="yours-commands">
      {steps.map((step, index) => (
        <li key={index}>
          <span className="muted">{findings.where(step)}</span> <code>{lineOf(step)}</code>
          {notes && <p className="muted">{notes[index]}</p>}
        </li>
      ))}
    </ol>
  );
}
