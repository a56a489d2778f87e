// The Details panel when nothing is selected: tables of all nodes and clients, and the actions for the whole
// world.
import { WorldForms } from '../network/forms';
import { isClientName, isWorkloadName } from '../../../engine/names';
import { controls } from '../../store';
import { Offers } from '../act/OfferList';
import { Said } from '../act/Said';
import { useRunState, useRunLive } from '../../ui/runStores';
import { useHasPrograms } from '../../ui/served';
import { Programs } from '../served/Programs';
import { useWords } from '../../ui/words';
import { BeliefsPart } from './Beliefs';
import { NodeTable } from './NodeTable';
import { Section } from './Section';
import { WirePart } from './WireSection';

function Clients() {
  const { details: texts, number, labels } = useWords();
  const hasPrograms = useHasPrograms();
  // When real programs are connected, the page's own connections are hidden, because they would look like the
  // programs'.
  const clients = useRunLive((live) => live.clients).filter(
    ({ name }) => !hasPrograms || isClientName(name) || isWorkloadName(name),
  );
  if (clients.length === 0) return null;
  return (
    <table aria-label={texts.clients}>
      <thead>
        <tr>
          <th scope="col">{texts.client.client}</th>
          <th scope="col" className="figure">
            {labels.counters.requests}
          </th>
          <th scope="col" className="figure">
            {labels.counters.errors}
          </th>
        </tr>
      </thead>
      <tbody>
        {clients.map(({ name, requests, errors }) => (
          <tr key={name} className="details-row">
            <th scope="row">
              <button type="button" onClick={() => controls.select(name)}>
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

export function All() {
  const deployment = useRunState((state) => state.run?.config.deployment);
  const hasPrograms = useHasPrograms();
  const hasBeliefs = deployment === 'cluster' || deployment === 'sentinel';
  return (
    <>
      <NodeTable />
      {hasPrograms && <Programs />}
      <Clients />
      <div className="details-acting">
        <Said />
        <Section name="offers" open>
          {() => <Offers />}
        </Section>
      </div>
      <div>
        <WorldForms />
        {hasBeliefs && <Section name="beliefs">{() => <BeliefsPart />}</Section>}
        <Section name="wire">{() => <WirePart of={[]} />}</Section>
      </div>
    </>
  );
}
