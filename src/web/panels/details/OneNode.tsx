// The details of a node: a sentence about its state, its main facts and its actions. Everything else is in
// collapsed sections.
import type { NodeView } from '../../store';
import { Offers } from '../act/OfferList';
import { Said } from '../act/Said';
import { part } from '../../ui/part';
import { useStatusContext } from '../../ui/useStatusContext';
import { noMetrics, statusOf, watchOf } from '../../../scene/diagram/status';
import { BeliefsPart } from './Beliefs';
import { Disk } from './DiskSection';
import { Keys } from './KeysSection';
import { Log } from './LogSection';
import { MoreFacts, NodeFacts } from './NodeFacts';
import { LinksPart } from './OneLink';
import { ReportLines } from './ReportSection';
import { Section } from './Section';
import { SeeAs } from './SeeAs';
import { Settings } from './SettingsSection';
import { Stream } from './StreamSection';
import { Watched } from './WatchedSection';
import { WirePart } from './WireSection';
import { useWords } from '../../ui/words';

const ReplicaWhyNot = part(() => import('../story/why').then((parts) => parts.ReplicaWhyNot));

function SentinelSections({ name }: { readonly name: string }) {
  return (
    <>
      <Section name="watched">{() => <Watched name={name} />}</Section>
      <Section name="conf">{() => <ReportLines name={name} which="sentinel.conf" />}</Section>
    </>
  );
}

function ServerSections({ name, slotted }: { readonly name: string; readonly slotted: boolean }) {
  return (
    <>
      <Section name="keys">{() => <Keys name={name} slotted={slotted} />}</Section>
      <Section name="disk">{() => <Disk name={name} slotted={slotted} />}</Section>
      <Section name="stream">{() => <Stream name={name} />}</Section>
      <Section name="settings">{() => <Settings name={name} />}</Section>
      {slotted && <Section name="nodes">{() => <ReportLines name={name} which="nodes" />}</Section>}
      <Section name="info">{() => <ReportLines name={name} which="info" />}</Section>
    </>
  );
}

export function OneNode({ node }: { readonly node: NodeView }) {
  const { says } = useWords().details;
  const world = useStatusContext();
  const { slotted } = world;
  const { name, role } = node;
  const isSentinel = role === 'sentinel';
  const hasBeliefs = slotted || isSentinel;
  return (
    <>
      <h2>
        {node.role === 'sentinel'
          ? says.sentinel(node, watchOf(node, world))
          : says.server(node, statusOf(node, noMetrics, null, world))}
      </h2>
      <NodeFacts node={node} />
      <div className="details-acting">
        <Said server={name} />
        {slotted && role === 'replica' && <ReplicaWhyNot name={name} />}
        {hasBeliefs && <SeeAs name={name} />}
        <Section name="offers" open>
          {() => <Offers node={node} />}
        </Section>
      </div>
      <div>
        <Section name="facts">{() => <MoreFacts node={node} />}</Section>
        <Section name="log">{() => <Log name={name} />}</Section>
        {isSentinel ? <SentinelSections name={name} /> : <ServerSections name={name} slotted={slotted} />}
        <Section name="links">{() => <LinksPart name={name} />}</Section>
        {hasBeliefs && <Section name="beliefs">{() => <BeliefsPart />}</Section>}
        <Section name="wire">{() => <WirePart of={[name]} />}</Section>
      </div>
    </>
  );
}
