// The details of a node: a sentence about its state, and its main facts. Everything else is in
// collapsed sections.
import type { NodeView } from '../../store/index.ts';
import { WaitSection } from '../act/WaitForm.tsx';
import { CommandLog } from '../act/CommandLog.tsx';
import { lazyComponent } from '../../ui/loading/lazyComponent.tsx';
import { useStatusContext } from '../../ui/run/useStatusContext.ts';
import { noMetrics, serverStatusOf, sentinelStatusOf } from '../../../scene/diagram/status.ts';
import { BeliefsSection } from './BeliefsSection.tsx';
import { DiskSection } from './DiskSection.tsx';
import { KeysSection } from './KeysSection.tsx';
import { LogSection } from './LogSection.tsx';
import { MoreNodeFacts, NodeFacts } from './NodeFacts.tsx';
import { LinksSection } from './LinkDetails.tsx';
import { ReportLines } from './ReportSection.tsx';
import { FoldedDetailsSection } from './FoldedDetailsSection.tsx';
import { SeeAsButton } from './SeeAsButton.tsx';
import { SettingsSection } from './SettingsSection.tsx';
import { StreamSection } from './StreamSection.tsx';
import { WatchedSection } from './WatchedSection.tsx';
import { WireSection } from './WireSection.tsx';
import { useWords } from '../../ui/words.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';

const ReplicaWhyNot = lazyComponent(() =>
  import('../story/why/index.ts').then((module) => module.ReplicaWhyNot),
);

function SentinelSections({ name }: { readonly name: string }) {
  return (
    <>
      <FoldedDetailsSection name="watched">{() => <WatchedSection name={name} />}</FoldedDetailsSection>
      <FoldedDetailsSection name="conf">
        {() => <ReportLines name={name} which="sentinel.conf" />}
      </FoldedDetailsSection>
    </>
  );
}

function ServerSections({ name, slotted }: { readonly name: string; readonly slotted: boolean }) {
  return (
    <>
      <FoldedDetailsSection name="keys">
        {() => <KeysSection name={name} slotted={slotted} />}
      </FoldedDetailsSection>
      <FoldedDetailsSection name="disk">
        {() => <DiskSection name={name} slotted={slotted} />}
      </FoldedDetailsSection>
      <FoldedDetailsSection name="stream">{() => <StreamSection name={name} />}</FoldedDetailsSection>
      <FoldedDetailsSection name="settings">{() => <SettingsSection name={name} />}</FoldedDetailsSection>
      {slotted && (
        <FoldedDetailsSection name="nodes">
          {() => <ReportLines name={name} which="nodes" />}
        </FoldedDetailsSection>
      )}
      <FoldedDetailsSection name="info">
        {() => <ReportLines name={name} which="info" />}
      </FoldedDetailsSection>
    </>
  );
}

export function NodeDetails({ node }: { readonly node: NodeView }) {
  const { says } = detailsTextsOf(useWords());
  const world = useStatusContext();
  const { slotted } = world;
  const { name, role } = node;
  const isSentinel = role === 'sentinel';
  const hasBeliefs = slotted || isSentinel;
  return (
    <>
      <h2>
        {node.role === 'sentinel'
          ? says.sentinel(node, sentinelStatusOf(node, world))
          : says.server(node, serverStatusOf(node, noMetrics, null, world))}
      </h2>
      <NodeFacts node={node} />
      <div className="details-acting">
        <CommandLog server={name} />
        {slotted && role === 'replica' && <ReplicaWhyNot name={name} />}
        {hasBeliefs && <SeeAsButton name={name} />}
      </div>
      <div>
        <FoldedDetailsSection name="facts">{() => <MoreNodeFacts node={node} />}</FoldedDetailsSection>
        <FoldedDetailsSection name="log">{() => <LogSection name={name} />}</FoldedDetailsSection>
        {isSentinel ? <SentinelSections name={name} /> : <ServerSections name={name} slotted={slotted} />}
        {node.role !== 'sentinel' && <WaitSection node={node} />}
        <FoldedDetailsSection name="links">{() => <LinksSection name={name} />}</FoldedDetailsSection>
        {hasBeliefs && <FoldedDetailsSection name="beliefs">{() => <BeliefsSection />}</FoldedDetailsSection>}
        <FoldedDetailsSection name="wire">{() => <WireSection of={[name]} />}</FoldedDetailsSection>
      </div>
    </>
  );
}
