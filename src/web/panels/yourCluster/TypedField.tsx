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
  readonly take: (typed: string) => boolean;
  readonly wrong?: string;
}

export function TypedField({ value, take, wrong, ...attributes }: Props) {
  const [typed, setTyped] = useState<string | null>(null);
  const [isWrong, setWrong] = useState(false);
  const id = useId();
  const commit = () => {
    const isTaken = typed === null || typed === value || take(typed.trim());
    setWrong(!isTaken);
    if (isTaken) setTyped(null);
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
          {wrong}
        </span>
      )}
    </>
  );
}
