// The figure maker in the Share dialog. It works on a run, without the editor's text field.
import { useState } from 'react';
import { FigureMaker } from './FigureMaker.tsx';
import { withOptionsChange } from './options.ts';
import type { OptionsChange, Options, FigureInput } from './options.ts';
import { addStyles } from '../../../web/ui/loading/addStyles.ts';
import styles from './figure.css?inline';

addStyles(styles);

/** Scrolls the figure maker into view when it mounts, since it makes its section grow. */
const scrollIntoViewOnMount = (element: Element | null): void =>
  element?.scrollIntoView({ block: 'nearest' });

export function FigureInShare({ source, first }: { readonly source: FigureInput; readonly first: Options }) {
  const [options, setOptions] = useState(first);
  const [at, setAt] = useState<number | null>(null);
  const site = new URL(location.pathname, location.href).href;
  function change(changed: OptionsChange): void {
    setOptions(withOptionsChange(options, changed));
    if ('until' in changed) setAt(null);
  }
  return (
    <div ref={scrollIntoViewOnMount}>
      <FigureMaker source={source} options={options} at={at} site={site} onChange={change} onSeek={setAt} />
    </div>
  );
}
