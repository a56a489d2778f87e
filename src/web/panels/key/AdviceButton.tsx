// The button beside an answer that advises something. It shows the ready line, and sends it. It is loaded on demand.
import { CornerDownLeft } from 'lucide-react';
import { useEffect, useState } from 'react';
import { isNodeName } from '../../../engine/names.ts';
import { adviceFor } from '../../../story/answer/advice.ts';
import type { AdvisingReason } from '../../../story/answer/advises.ts';
import type { UserCommand } from '../../../story/answer/userCommand.ts';
import { controls, front, useStore } from '../../store/index.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import { useWords } from '../../ui/words.tsx';
import styles from './advice.css?inline';

addStyles(styles);

/** Asks the engine where a command has its keys. Null until it has answered. */
function useKeyPositions(argv: readonly string[]): readonly number[] | null {
  const [found, setFound] = useState<{ argv: readonly string[]; positions: readonly number[] } | null>(null);
  useEffect(() => {
    void controls
      .query(front, { kind: 'command', argv })
      .then((answer) => answer && setFound({ argv, positions: answer.positions }));
  }, [argv]);
  return found?.argv === argv ? found.positions : null;
}

export function AdviceButton({
  command,
  reason,
}: {
  readonly command: UserCommand;
  readonly reason: AdvisingReason;
}) {
  const { commands } = useWords();
  const notes = useStore((state) => state.notes);
  const keyPositions = useKeyPositions(command.argv);
  const advice = keyPositions && adviceFor(reason, { command, keyPositions, notes });
  if (!advice) return null;
  const { process } = command.note;
  const send = (): void => {
    void controls.followKeyOfCommand(advice.argv);
    // A cursor or a transaction holds only on the server that got the command before.
    void controls.sendKeyFieldCommands([advice.argv], isNodeName(process) ? { server: process } : {});
    // The button goes with its answer.
    if (!matchMedia('(pointer: coarse)').matches)
      document.querySelector<HTMLElement>('.key-field input')?.focus();
  };
  return (
    <button
      type="button"
      className="answer-advice"
      aria-label={commands.send(advice.line)}
      title={advice.line}
      onClick={send}
    >
      <code>{advice.line}</code>
      <CornerDownLeft aria-hidden size={14} />
    </button>
  );
}
