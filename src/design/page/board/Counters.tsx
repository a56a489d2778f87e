// The two counters that replace the pieces of a large design.
import { useState } from 'react';
import { parseTypedNumber } from '../../../web/ui/controls/parseTypedNumber.ts';
import { useWords } from '../../../web/ui/words.tsx';
import type { ConfigError } from '../../../engine/config.ts';
import { piecesWith } from '../../design.ts';
import type { Design } from '../../design.ts';
import { withCounts } from '../../edits.ts';
import { useDesignTexts } from '../useTexts.ts';

interface Props {
  readonly design: Design;
  readonly onChange: (design: Design) => void;
}

export function Counters({ design, onChange }: Props) {
  const { trouble } = useWords();
  const { board } = useDesignTexts();
  const [error, setError] = useState<ConfigError | null>(null);
  const masters = piecesWith(design, 'master').length;
  const counts = { masters, replicas: Math.floor(piecesWith(design, 'replica').length / masters) };
  function commit(name: keyof typeof counts, text: string): void {
    const count = parseTypedNumber(text);
    if (text.trim() === '' || count === counts[name]) return setError(null);
    const changed = withCounts(design, { ...counts, [name]: count });
    setError('field' in changed ? { ...changed, value: text } : null);
    if (!('field' in changed)) onChange(changed);
  }
  const counter = (name: keyof typeof counts, label: string) => (
    <label>
      {label}
      <input
        ref={(input) => {
          if (input && input !== document.activeElement) input.value = `${counts[name]}`;
        }}
        type="number"
        min={name === 'masters' ? 1 : 0}
        onBlur={({ target }) => commit(name, target.value)}
        onKeyDown={({ key, currentTarget }) => key === 'Enter' && commit(name, currentTarget.value)}
        onPointerUp={({ currentTarget }) => commit(name, currentTarget.value)}
      />
    </label>
  );
  return (
    <div className="board-counters">
      {counter('masters', board.masters)}
      {counter('replicas', board.replicasEach)}
      {error && (
        <p className="refused" role="alert">
          {trouble.configRefused(error)}
        </p>
      )}
    </div>
  );
}
