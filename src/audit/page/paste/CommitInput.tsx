// A text input that commits on Enter or blur rather than on each key, since each value builds a new model and
// starts new runs.
import { useId, useState } from 'react';
import type { InputHTMLAttributes } from 'react';

interface Props extends InputHTMLAttributes<HTMLInputElement> {
  readonly value: string;
  /**
   * Applies the typed text, or returns false to refuse it. A refused text stays in the field, with
   * `errorText` beside it.
   */
  readonly onCommit: (typed: string) => boolean;
  readonly errorText?: string;
}

export function CommitInput({ value, onCommit, errorText, ...attributes }: Props) {
  const [typed, setTyped] = useState<string | null>(null);
  const [isWrong, setWrong] = useState(false);
  const id = useId();
  const commit = () => {
    const isAccepted = typed === null || typed === value || onCommit(typed.trim());
    setWrong(!isAccepted);
    if (isAccepted) setTyped(null);
  };
  return (
    <>
      <input
        {...attributes}
        value={typed ?? value}
        spellCheck={false}
        aria-invalid={isWrong}
        {...(isWrong && { 'aria-describedby': id })}
        onChange={(event) => setTyped(event.target.value)}
        onBlur={commit}
        onKeyDown={({ key }) => key === 'Enter' && commit()}
      />
      {isWrong && (
        <span id={id} className="refused yours-small" role="alert">
          {errorText}
        </span>
      )}
    </>
  );
}
