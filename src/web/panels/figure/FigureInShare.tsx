// The figure of a run without its text, for Share.
import { useState } from 'react';
import { FigureMaker } from './FigureMaker';
import { withChange } from './options';
import type { Change, Options, Source } from './options';

/** The part has grown since it was unfolded. */
const reveal = (element: Element | null): void => element?.scrollIntoView({ block: 'nearest' });

export function FigureInShare({ source, first }: { readonly source: Source; readonly first: Options }) {
  const [options, setOptions] = useState(first);
  const [at, setAt] = useState<number | null>(null);
  const site = new URL(location.pathname, location.href).href;
  function change(changed: Change): void {
    setOptions(withChange(options, changed));
    if ('until' in changed) setAt(null);
  }
  return (
    <div ref={reveal}>
      <FigureMaker source={source} options={options} at={at} site={site} onChange={change} onSeek={setAt} />
    </div>
  );
}
