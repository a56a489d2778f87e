// The figure maker in the Share dialog. It works on a run, without the editor's text field.
import { useState } from 'react';
import { FigureMaker } from './FigureMaker';
import { withChange } from './options';
import type { Change, Options, Source } from './options';

/** Scrolls the figure maker into view when it mounts, since it makes its section grow. */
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
