// The Details panel. It shows the selected node, message, link, client or slot range, or all nodes if nothing
// is selected.
import { isClientName, isWorkloadName } from '../../../engine/names.ts';
import type { ReactNode } from 'react';
import { nodeByName } from '../../store/index.ts';
import { parseLinkOrMessage, parseSlotSelection } from '../../../story/state/selectionNames.ts';
import { detailsTargetOf } from '../../../story/state/details.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { WorldDetails } from './WorldDetails.tsx';
import { DetailsBackButton } from './DetailsBackButton.tsx';
import { SelectedClientDetails } from './SelectedClientDetails.tsx';
import { LinkDetails } from './LinkDetails.tsx';
import { MessageDetails } from './MessageDetails.tsx';
import { NodeDetails } from './NodeDetails.tsx';
import { SlotRangeDetails } from './SlotRangeDetails.tsx';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './details.css?inline';

addStyles(styles);

export function Details() {
  const node = useRunState((state) => nodeByName(state, detailsTargetOf(state)));
  const run = useRunState((state) => state.run?.number);
  const selection = useRunState(detailsTargetOf) ?? '';
  const isClient = useRunState(
    (state) =>
      (isClientName(selection) || isWorkloadName(selection)) && state.run?.processes.includes(selection),
  );
  const linkOrMessage = parseLinkOrMessage(selection);
  const slots = parseSlotSelection(selection);
  const key = `${run} ${selection}`;
  const renderSelection = (): ReactNode => {
    if (node) return <NodeDetails key={key} node={node} />;
    if (slots) return <SlotRangeDetails key={key} slots={slots} />;
    if (linkOrMessage && linkOrMessage.arrivesAt !== null)
      return <MessageDetails key={key} {...linkOrMessage} arrivesAt={linkOrMessage.arrivesAt} />;
    if (linkOrMessage) return <LinkDetails key={key} ends={[linkOrMessage.from, linkOrMessage.to]} />;
    return isClient ? <SelectedClientDetails key={key} name={selection} /> : <WorldDetails />;
  };
  return (
    <div className="column details">
      <DetailsBackButton selection={selection} />
      {renderSelection()}
    </div>
  );
}
