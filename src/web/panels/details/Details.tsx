// The Details panel. It shows the selected node, message, link, client or slot range, or all nodes if nothing
// is selected.
import type { ReactNode } from 'react';
import { nodeByName } from '../../store';
import { readPicked, readSlots } from '../../../story/state/picked';
import { subjectOf } from '../../../story/headline/details';
import { useRunState } from '../../ui/runStores';
import { All } from './All';
import { Back } from './Back';
import { OneClient } from './OneClient';
import { OneLink } from './OneLink';
import { OneMessage } from './OneMessage';
import { OneNode } from './OneNode';
import { OneStretch } from './OneStretch';

export function Details() {
  const node = useRunState((state) => nodeByName(state, subjectOf(state)));
  const run = useRunState((state) => state.run?.number);
  const selection = useRunState(subjectOf) ?? '';
  const isClient = useRunState(
    (state) => /^[cw]\d/.test(selection) && state.run?.processes.includes(selection),
  );
  const linkOrMessage = readPicked(selection);
  const slots = readSlots(selection);
  const key = `${run} ${selection}`;
  const renderSelection = (): ReactNode => {
    if (node) return <OneNode key={key} node={node} />;
    if (slots) return <OneStretch key={key} slots={slots} />;
    if (linkOrMessage && linkOrMessage.arrivesAt !== null)
      return <OneMessage key={key} {...linkOrMessage} arrivesAt={linkOrMessage.arrivesAt} />;
    if (linkOrMessage) return <OneLink key={key} ends={[linkOrMessage.from, linkOrMessage.to]} />;
    return isClient ? <OneClient key={key} name={selection} /> : <All />;
  };
  return (
    <div className="column details">
      <Back selection={selection} />
      {renderSelection()}
    </div>
  );
}
