// What is still to come in a cluster, and what is not. Pure. Source: the engine's outlook on each master that the others miss.
import type { Never } from '../../i18n/chapters';
import type { Outlook } from '../state/run';
import type { Chapter } from './chapter';
import { cutFromClients, nothing, serversOf, stepsFor } from './coming';
import type { Coming, Now } from './coming';

/** The states that lead to a new master, the furthest first. */
const hopeful: readonly Outlook['state'][] = [
  'waitingVotes',
  'waitingElection',
  'suspected',
  'unnoticed',
  'retry',
];

const nevers: Partial<Record<Outlook['state'], Never['why']>> = {
  nobodyLeft: 'nobodyLeft',
  noQuorum: 'noMajority',
  minority: 'noAgreement',
  newAddresses: 'newAddresses',
  noReplica: 'noReplica',
  replicaCutOff: 'replicaCutOff',
  dataTooOld: 'dataTooOld',
  forbidden: 'forbidden',
};

/** An obstacle that ends when it is `due` rules nothing out. */
function neverOf({ state, master: node, have, need, due }: Outlook): Never[] {
  const why = nevers[state];
  return why && due === null ? [{ why, node, have, need }] : [];
}

/** A lack of votes is told of a master whose replica runs, if there is one. */
function firstNever(outlook: readonly Outlook[]): Never | null {
  const hasCandidate = outlook.some(({ state, replica }) => state === 'noQuorum' && replica !== null);
  const telling = outlook.filter(
    ({ state, replica }) => !hasCandidate || state !== 'noQuorum' || replica !== null,
  );
  return telling.flatMap(neverOf)[0] ?? null;
}

/** With fewer keys for each master, the workload may have none in a shard. */
const KEYS_PER_MASTER = 10;

/** A workload asks for keys of every shard, and reaches all nodes but perhaps the old master. */
export function willClientsFollow(now: Now, oldMaster: string | null): boolean {
  const { rate, keys } = now.notes
    .filter((note) => note.type === 'workloadChanged')
    .reduce<{ rate: number; keys: number }>(
      (before, note) => ({ rate: note.rate ?? before.rate, keys: note.keys ?? before.keys }),
      now.run.config,
    );
  // After such an error a client looks for no other node.
  const isTurnedAway = now.notes.some(
    (note) => note.type === 'clientError' && /^(?:ERR|NOAUTH)/.test(note.error),
  );
  return (
    !isTurnedAway &&
    rate > 0 &&
    keys >= KEYS_PER_MASTER * now.run.config.masters &&
    cutFromClients(now).every((name) => name === oldMaster)
  );
}

/** A replica that reaches only some masters cannot win, but can take their votes from another replica again and again. */
function maySplitVotes(master: string, { nodes, cuts }: Now): boolean {
  const running = serversOf(nodes).filter(({ name, process }) => process === 'up' && name !== master);
  const replicas = new Set(running.flatMap((node) => (node.master === master ? node.name : [])));
  const voters = new Set(running.flatMap(({ name, slots }) => (slots.length > 0 ? name : [])));
  const parts = (a: readonly string[], b: readonly string[]): boolean =>
    a.some((name) => replicas.has(name)) && b.some((name) => voters.has(name));
  return replicas.size > 1 && cuts.some(({ from, to }) => parts(from, to) || parts(to, from));
}

/** redis-cli is at work. The end of a move raises the target's epoch, perhaps above that of its successor. */
const mayRaiseEpochs = ({ notes }: Now): boolean =>
  notes.findLast(({ type }) => type === 'operatorSaid' || type === 'operatorDone')?.type === 'operatorSaid';

/** redis-cli is removing or emptying a node, which may be the replica or a voter. */
function isRemovingNode({ nodes, notes }: Now): boolean {
  if (!nodes.some(({ relations }) => relations.operated)) return false;
  const lineOf = (note: Now['notes'][number]): string =>
    note.type === 'typed' ? note.line : note.type === 'command' ? note.argv.join(' ') : '';
  const latest = notes.findLast((note) => /--cluster\s/.test(lineOf(note)));
  return latest !== undefined && /del-node|--cluster-weight\s.*=0\b/.test(lineOf(latest));
}

function stepsOf(
  { state, master, willSuspect, willFail, mayStall, mayRunOut }: Outlook,
  chapters: readonly Chapter[],
  now: Now,
): Coming {
  const view = serversOf(now.nodes).find(({ name }) => name === master);
  const isOpen = view?.failed === false;
  // A master ignores a node that it has forgotten, and so may never hear of the FAIL.
  const knowAlike = serversOf(now.nodes).every(
    ({ slots, process, knows }) => slots.length === 0 || process !== 'up' || knows >= (view?.knows ?? 0),
  );
  const agrees = willFail && !mayStall;
  // An election can be under way although too few masters still miss the old master.
  const succeeds =
    agrees && knowAlike && hopeful.includes(state) && !mayRunOut && !maySplitVotes(master, now);
  const isElectionTold =
    state === 'waitingVotes' ||
    chapters.some(
      ({ summary, notes }) =>
        summary.type === 'election' && summary.step === 'waits' && notes[0]?.context?.master === master,
    );
  const mayWinBack = view?.process === 'up' && mayRaiseEpochs(now);
  const steps = stepsFor(
    master,
    willSuspect && isOpen && view.suspectedBy.length === 0 && 'suspect',
    agrees && isOpen && 'agree',
    succeeds && (isOpen || state === 'retry' || !isElectionTold) && 'elect',
    succeeds && 'takeOver',
    succeeds && !mayWinBack && willClientsFollow(now, master) && 'clientsFollow',
  );
  return { ...steps, isDelayed: state === 'retry' };
}

/** A replica has just taken over, and no client has heard of it. */
function afterPromotion(chapters: readonly Chapter[], now: Now): Coming {
  const last = chapters.at(-1)?.summary;
  return last?.type === 'promoted' && willClientsFollow(now, null)
    ? stepsFor(last.node, 'clientsFollow')
    : nothing;
}

export function inCluster(chapters: readonly Chapter[], now: Now): Coming {
  const { outlook } = now;
  const [first] = [...hopeful.flatMap((state) => outlook.filter((each) => each.state === state)), ...outlook];
  // A master that does not know that it was replaced still votes, and a new epoch would give it its slots back.
  const isDisputed = serversOf(now.nodes).some(
    ({ process, claims, slots }) => process === 'up' && slots.length === 0 && claims?.length,
  );
  if (isDisputed || isRemovingNode(now)) return nothing;
  if (!first) return afterPromotion(chapters, now);
  // A replica that is finishing a full copy is about to have young data.
  const copying = serversOf(now.nodes).filter(
    (node) => node.copying !== null || node.condition === 'loading',
  );
  const lasting = outlook.filter(
    ({ state, master }) => state !== 'dataTooOld' || !copying.some((node) => node.master === master),
  );
  return { ...stepsOf(first, chapters, now), never: firstNever(lasting) };
}
