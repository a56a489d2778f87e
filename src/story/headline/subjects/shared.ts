// Builders for the tables of subjects, and the rows for the situations that all deployments share. Pure.
import type { Said, Situation } from '../../../i18n';
import type { Subject } from '../subject';
import type { Known } from '../../state/facts';

/** A headline and its line, with their subject. */
export interface Told extends Said {
  readonly subject: Subject;
}

/** A table that has, for each type of situation, the function that returns its subject. */
export type Subjects<S extends { readonly type: string }> = {
  readonly [K in S['type']]: (situation: Extract<S, { readonly type: K }>, facts: Known) => Subject;
};

type Names = readonly (string | null | undefined | readonly string[])[];

export const about = (...names: Names): Subject => ({
  nodes: [...new Set(names.flatMap((name) => name ?? []))],
});
export const request = (...names: Names): Subject => ({ ...about(...names), message: 'request' });
export const vote = (...names: Names): Subject => ({ ...about(...names), message: 'vote' });

interface Pair {
  readonly node: string;
  readonly master: string;
}

/** Returns the subject for a replication link, which leads from the master to its replica. */
export const link = ({ node, master }: Pair): Subject => ({ ...about(node, master), link: [master, node] });
export const sync = (pair: Pair): Subject => ({ ...link(pair), message: 'sync' });

/**
 * Returns a subject with replicas, their masters, and the link of the first replica. If there are too many
 * replicas for a headline to name, the masters come before the others.
 */
export function links(replicas: readonly string[], masters: readonly string[], { nodes }: Known): Subject {
  const first = nodes.find(({ name }) => name === replicas[0]);
  return {
    ...(first?.master && link({ node: first.name, master: first.master })),
    ...about(first?.name, replicas.length > 3 ? masters : [], replicas, masters, first?.master),
  };
}

/** Returns a subject with each master that lacks writes, and the servers that have them. */
export const atRisk = (_: unknown, { nodes }: Known): Subject =>
  about(
    ...nodes.flatMap(({ name, slots, relations: { lacksWritesOf } }) =>
      slots.length > 0 && lacksWritesOf.length > 0 ? [lacksWritesOf, name] : [],
    ),
  );

export const sharedSubjects: Subjects<Extract<Situation, { type: Shared }>> = {
  cutLine({ from, to }) {
    const [here] = from;
    const [there] = to;
    return {
      ...(from.length > 3 ? about(to, from) : about(from, to)),
      ...(here && there && { link: [here, there] }),
    };
  },
  outage: ({ node, also, chained, key, fails }) => ({
    ...(fails === 'none' ? about : request)(node, also?.node, chained?.node),
    ...(key !== null && { key }),
  }),
  awaitsCopy: ({ nodes, master }, facts) => ({ ...links(nodes, [master], facts), message: 'sync' }),
  strained: ({ nodes, hotKey }) => ({ ...about(nodes), ...(hotKey !== null && { key: hotKey }) }),
  balanced: ({ masters }) => (masters.length === 1 ? request(masters) : about()),
  copying: sync,
  resynced: sync,
  repeatedCopy: sync,
  unreadableCopy: sync,
  wrongPassword: link,
};

type Shared =
  | 'cutLine'
  | 'outage'
  | 'strained'
  | 'balanced'
  | 'awaitsCopy'
  | 'copying'
  | 'resynced'
  | 'repeatedCopy'
  | 'unreadableCopy'
  | 'wrongPassword';

/**
 * Looks up the subject of a situation in its table. Names of clients and addresses are dropped, since a
 * subject has only servers and sentinels.
 */
export function subjectFrom<S extends { readonly type: string }>(
  table: Subjects<S>,
  situation: S,
  facts: Known,
): Subject {
  const subject = (table[situation.type as S['type']] as (situation: S, facts: Known) => Subject)(
    situation,
    facts,
  );
  const names = new Set([...facts.nodes, ...facts.sentinels].map(({ name }) => name));
  const nodes = subject.nodes.filter((name) => names.has(name));
  if (nodes.length === subject.nodes.length) return subject;
  return {
    ...subject,
    nodes,
    link: subject.link?.every((name) => names.has(name)) ? subject.link : undefined,
  };
}
