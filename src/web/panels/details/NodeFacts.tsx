// The definition lists with a node's facts, as an outside observer sees them. Values that changed since the
// latest note are marked. Offsets change with every frame, so they update the DOM directly, without a React
// render.
import { useCallback } from 'react';
import type { ReactNode } from 'react';
import { versionName } from '../../../engine/versions/index.ts';
import { percentOf, slotsText, stamp } from '../../../i18n/index.ts';
import type { TermId } from '../../../i18n/index.ts';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import type { NodeView, LatestFrame, SentinelView, ServerView } from '../../store/index.ts';
import { isServer } from '../../../story/state/servers.ts';
import { keyCountInFrame, lagText, memoryInFrame, offsetInFrame } from './metrics.ts';
import { PerFrameText } from '../../ui/controls/LiveText.tsx';
import { useRunState } from '../../ui/run/runStores.tsx';
import { TermButton } from '../../ui/terms/Term.tsx';
import { useWords } from '../../ui/words.tsx';
import { ChangeHighlight } from './ChangeHighlight.tsx';

interface FactProps {
  readonly name: string;
  readonly term?: TermId;
  readonly children: ReactNode;
}

/** Returns the children as plain text, so that changes can be detected. Null if they contain an element. */
function plainTextOf(children: ReactNode): string | null {
  if (typeof children === 'string' || typeof children === 'number') return String(children);
  if (!Array.isArray(children)) return null;
  const parts = children.map((part: ReactNode) => (part === null || part === false ? '' : plainTextOf(part)));
  return parts.includes(null) ? null : parts.join('');
}

function Fact({ name, term, children }: FactProps) {
  return (
    <div>
      <dt>{term ? <TermButton id={term}>{name}</TermButton> : name}</dt>
      <dd>
        {plainTextOf(children) === null ? (
          children
        ) : (
          <ChangeHighlight value={plainTextOf(children) ?? ''}>{children}</ChangeHighlight>
        )}
      </dd>
    </div>
  );
}

function SentinelFacts({ watch }: { readonly watch: SentinelView }) {
  const { slotless } = useWords();
  const { labels } = slotless;
  const { verdicts, vote, failover, follows, currentEpoch, tilt, quorum } = watch;
  const verdictsText = verdicts.map(({ about, odown }) => `${about} ${odown ? 'odown' : 'sdown'}`).join(', ');
  return (
    <>
      <Fact name={labels.watches} term="sentinel">
        {follows ?? labels.none} · quorum {quorum}
      </Fact>
      <Fact name={labels.knows}>{labels.known(watch.knownReplicas, watch.knownSentinels)}</Fact>
      <Fact name={labels.verdicts} term="sdown">
        {verdictsText || labels.none}
        {tilt && ' · TILT'}
      </Fact>
      <Fact name={labels.epoch} term="epoch">
        {currentEpoch}
      </Fact>
      <Fact name={labels.vote} term="leader">
        {vote ? labels.votedFor(vote.for, vote.epoch) : labels.none}
      </Fact>
      {failover && (
        <Fact name={labels.failover} term="failover">
          {failover.state} · {failover.votes}/{failover.needed}
          {failover.promoted && ` · ${failover.promoted}`}
        </Fact>
      )}
    </>
  );
}

const MB = 1024 * 1024;

/** Returns functions that format a server's offset, key count, lag and memory from the latest frame. */
function useMetricFormatters(node: ServerView) {
  const words = useWords();
  const { facts } = detailsTextsOf(words);
  return {
    offset: useCallback((latest: LatestFrame) => words.number(offsetInFrame(latest, node)), [node, words]),
    keys: useCallback((latest: LatestFrame) => words.number(keyCountInFrame(latest, node)), [node, words]),
    lag: useCallback((latest: LatestFrame) => lagText(words, facts, latest, node), [facts, node, words]),
    memory: useCallback(
      (latest: LatestFrame) => `${words.number(memoryInFrame(latest, node) / MB)} MB`,
      [node, words],
    ),
  };
}

function ServerFacts({ node }: { readonly node: ServerView }) {
  const { facts: labels, slots } = detailsTextsOf(useWords());
  const { keys, lag } = useMetricFormatters(node);
  const nodes = useRunState((state) => state.nodes);
  const replicas = nodes.flatMap((other) =>
    other.role === 'replica' && other.master === node.name ? other.name : [],
  );
  return (
    <>
      {node.master !== null && (
        <Fact name={labels.lag} term="lag">
          <PerFrameText read={lag} />
        </Fact>
      )}
      {node.role === 'master' && replicas.length > 0 && (
        <Fact name={slots.replicas} term="replica">
          {replicas.join(', ')}
        </Fact>
      )}
      <Fact name={labels.keys}>
        <PerFrameText read={keys} />
      </Fact>
    </>
  );
}

/** The few main facts of a node, without those that its heading already gives. */
export function NodeFacts({ node }: { readonly node: NodeView }) {
  const words = useWords();
  const { facts: labels } = detailsTextsOf(words);
  const { suspectedBy, state } = node;
  return (
    <dl className="facts">
      {state !== 'up' && state !== 'dead' && (
        <Fact name={labels.state}>
          <ChangeHighlight value={words.stateOf(node)} />
        </Fact>
      )}
      {suspectedBy.length > 0 && (
        <Fact name={labels.suspectedBy} term="pfail">
          {suspectedBy.join(', ')}
        </Fact>
      )}
      {isServer(node) && <ServerFacts node={node} />}
      <Fact name={labels.address}>{node.address}</Fact>
      <Fact name={words.labels.page.version}>{versionName(node.version)}</Fact>
    </dl>
  );
}

function ClusterFacts({ node }: { readonly node: ServerView }) {
  const words = useWords();
  const { facts: labels } = detailsTextsOf(words);
  const { election } = node;
  return (
    <>
      <Fact name={labels.slots} term="slot">
        {words.slotsOf(node)}
      </Fact>
      {node.claims && (
        <Fact name={labels.claims} term="configEpoch">
          {slotsText(node.claims.map((range) => range.join('-')).join(','))}
        </Fact>
      )}
      <Fact name={labels.configEpoch} term="configEpoch">
        {node.configEpoch}
      </Fact>
      <Fact name={labels.currentEpoch} term="epoch">
        {node.currentEpoch}
      </Fact>
      <Fact name={labels.clusterState} term="clusterdown">
        {node.clusterState}
      </Fact>
      {election && (
        <Fact name={labels.election} term="election">
          {election.phase === 'waitingDelay'
            ? labels.waitsUntil(stamp(election.startsAt), election.rank)
            : labels.votes(election.votes, election.needed, election.epoch)}
        </Fact>
      )}
    </>
  );
}

function ReplicationFacts({ node }: { readonly node: ServerView }) {
  const words = useWords();
  const { facts: labels } = detailsTextsOf(words);
  const { offset, memory } = useMetricFormatters(node);
  const slotted = useRunState((state) => state.run?.config.deployment === 'cluster');
  const link = node.linkUp ? labels.linkUp : labels.linkDown;
  return (
    <>
      <Fact name={labels.offset} term="offset">
        <PerFrameText read={offset} />
      </Fact>
      {node.master !== null && (
        <>
          <Fact name={labels.follows} term="replica">
            {node.master}
          </Fact>
          <Fact name={labels.link}>
            {node.copying === null ? link : labels.copying(percentOf(node.copying))}
          </Fact>
        </>
      )}
      {slotted ? (
        <ClusterFacts node={node} />
      ) : (
        <Fact name={words.slotless.labels.memory}>
          <PerFrameText read={memory} />
        </Fact>
      )}
    </>
  );
}

/** The remaining facts of a node, for the collapsed section. */
export function MoreNodeFacts({ node }: { readonly node: NodeView }) {
  const words = useWords();
  const { facts: labels } = detailsTextsOf(words);
  return (
    <dl className="facts">
      <Fact name={labels.process}>{words.process[node.process]}</Fact>
      <Fact name={labels.role}>{words.role[node.role]}</Fact>
      {node.zone && (
        <Fact name={words.slotless.labels.zone} term="zone">
          {node.zone}
        </Fact>
      )}
      {isServer(node) ? (
        <ReplicationFacts node={node} />
      ) : (
        node.process !== 'dead' && <SentinelFacts watch={node} />
      )}
      <Fact name={labels.id}>
        <code>{node.id}</code>
      </Fact>
    </dl>
  );
}
