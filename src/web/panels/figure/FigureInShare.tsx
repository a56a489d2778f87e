// The figure of a run without its text, for Share.
import { useState } from 'react';
import { FigureMaker } from './FigureMaker';
import { withChange } from './options';
import type { Change, Options, Source } from './options';

export function FigureInShare({ source, first }: { readonly source: Source; readonly first: Options }) {
  const [options, setOptions] = useState(first);
  const [at, setAt] = useState<number | null>(null);
  const site = new URL(location.pathname, location.href).href;
  function change(changed: Change): void {
    setOptions(withChange(options, changed));
    if ('until' in changed) setAt(null);
  }
  return (
    <FigureMaker source={source} options={options} at={at} site={site} onChange={change} onSeek={setAt} />
  );
}
