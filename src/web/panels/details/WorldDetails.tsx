// The Details panel when nothing is selected: tables of all nodes and clients, and the forms for the whole
// world.
import { WorldFormSections } from '../network/formSections.tsx';
import { isClientName, isWorkloadName } from '../../../engine/names.ts';
import { controls } from '../../store/index.ts';
import { CommandLog } from '../act/CommandLog.tsx';
import { useRunState, useRunLive } from '../../ui/run/runStores.tsx';
import { useHasRealClients } from '../../ui/run/runStatus.ts';
import { ProgramList } from '../served/ProgramList.tsx';
import { useWords } from '../../ui/words.tsx';
import { BeliefsSection } from './BeliefsSection.tsx';
import { NodeTable } from './NodeTable.tsx';
import { FoldedDetailsSection } from './FoldedDetailsSection.tsx';
import { WireSection } from './WireSection.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import { TableHead } from '../../ui/controls/TableHead.tsx';

function ClientTable() {
  const { number, labels } = useWords();
  const texts = detailsTextsOf(useWords());
  const hasPrograms = useHasRealClients();
  // When real programs are connected, the page's own connections are hidden, because they would look like the
  // programs'.
  const clients = useRunLive((live) => live.clients).filter(
    ({ name }) => !hasPrograms || isClientName(name) || isWorkloadName(name),
  );
  if (clients.length === 0) return null;
  return (
    <table aria-label={texts.clients}>
      <TableHead names={[texts.client.client]} figures={[labels.counters.requests, labels.counters.errors]} />
      <tbody>
        {clients.map(({ name, requests, errors }) => (
          <tr key={name} className="details-row">
            <th scope="row">
              <button type="button" className="bare" onClick={() => controls.select(name)}>
                {name}
              </button>
            </th>
            <td className="figure">{number(requests)}</td>
            <td className="figure">{number(errors)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function WorldDetails() {
  const deployment = useRunState((state) => state.run?.config.deployment);
  const hasPrograms = useHasRealClients();
  const hasBeliefs = deployment === 'cluster' || deployment === 'sentinel';
  return (
    <>
      <NodeTable />
      {hasPrograms && <ProgramList />}
      <ClientTable />
      <CommandLog />
      <div>
        <WorldFormSections />
        {hasBeliefs && <FoldedDetailsSection name="beliefs">{() => <BeliefsSection />}</FoldedDetailsSection>}
        <FoldedDetailsSection name="wire">{() => <WireSection of={[]} />}</FoldedDetailsSection>
      </div>
    </>
  );
}
