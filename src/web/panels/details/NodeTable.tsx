// The table of all nodes, with the same facts as the stage. A wider panel shows more columns.
import { memo, useCallback } from 'react';
import { controls } from '../../store/index.ts';
import type { NodeView, LatestFrame, SentinelView, ServerView } from '../../store/index.ts';
import { hasSlots, isSentinel, isServer } from '../../../story/state/servers.ts';
import { PerFrameText } from '../../ui/controls/LiveText.tsx';
import { useRunState } from '../../ui/run/runStores.tsx';
import { TermButton } from '../../ui/terms/Term.tsx';
import { useWords } from '../../ui/words.tsx';
import { lagText, offsetInFrame } from './metrics.ts';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';

const useIsCluster = (): boolean => useRunState((state) => state.run?.config.deployment === 'cluster');

/** Lists the servers that a sentinel considers down, and TILT if it is in that mode. */
const formatVerdicts = ({ verdicts, tilt }: SentinelView): string =>
  [
    ...verdicts.map(({ about, odown }) => `${about} ${odown ? 'odown' : 'sdown'}`),
    ...(tilt ? ['TILT'] : []),
  ].join(', ') || '–';

function OffsetAndLagCells({ node }: { readonly node: ServerView }) {
  const words = useWords();
  const { facts } = detailsTextsOf(words);
  const offset = useCallback(
    (latest: LatestFrame) => words.number(offsetInFrame(latest, node)),
    [words, node],
  );
  const lag = useCallback((latest: LatestFrame) => lagText(words, facts, latest, node), [words, facts, node]);
  return (
    <>
      <td className="details-wide figure">
        <PerFrameText read={offset} />
      </td>
      <td className="details-wide figure">
        <PerFrameText read={lag} />
      </td>
    </>
  );
}

const Row = memo(function Row({ node }: { readonly node: NodeView }) {
  const words = useWords();
  const slotted = useIsCluster();
  return (
    <tr className="details-row" data-table-node={node.name} data-role={node.role} data-state={node.state}>
      <th scope="row">
        <button type="button" className="bare" onClick={() => controls.select(node.name)}>
          {node.name}
        </button>
      </th>
      <td>
        {words.role[node.role]}
        {node.role === 'replica' && node.master !== null && <span className="muted"> ({node.master})</span>}
      </td>
      <td data-state={node.state}>{words.state[node.state]}</td>
      <td>
        {isSentinel(node) ? formatVerdicts(node) : hasSlots(node) && slotted ? words.slotsOf(node) : '–'}
      </td>
      <td className="details-widest">{node.address}</td>
      {isServer(node) && slotted && <td className="details-wide figure">{node.configEpoch}</td>}
      {isServer(node) ? (
        <OffsetAndLagCells node={node} />
      ) : (
        <>
          <td className="details-wide figure">–</td>
          <td className="details-wide figure">–</td>
        </>
      )}
    </tr>
  );
});

export function NodeTable() {
  const { slotless } = useWords();
  const { facts: names, table } = detailsTextsOf(useWords());
  const slotted = useIsCluster();
  const nodes = useRunState((state) => state.nodes);
  return (
    <table aria-label={table.caption}>
      <thead>
        <tr>
          <th scope="col">{table.name}</th>
          <th scope="col">{names.role}</th>
          <th scope="col">{names.state}</th>
          <th scope="col">
            <TermButton id={slotted ? 'slot' : 'sdown'}>
              {slotted ? names.slots : slotless.labels.verdicts}
            </TermButton>
          </th>
          <th scope="col" className="details-widest">
            {names.address}
          </th>
          {slotted && (
            <th scope="col" className="details-wide figure">
              <TermButton id="configEpoch">{names.configEpoch}</TermButton>
            </th>
          )}
          <th scope="col" className="details-wide figure">
            <TermButton id="offset">{names.offset}</TermButton>
          </th>
          <th scope="col" className="details-wide figure">
            <TermButton id="lag">{names.lag}</TermButton>
          </th>
        </tr>
      </thead>
      <tbody>
        {nodes.map((node) => (
          <Row key={node.name} node={node} />
        ))}
      </tbody>
    </table>
  );
}
