// Finds the present situation of a cluster from the engine's outlook, the nodes and the latest notes. The first condition that
// holds is shown. Pure; i18n has the words.
import { isAction, isFault } from '../../engine/actions/notes';
import { wasNever } from '../../i18n';
import type { Refused, Returning, Situation } from '../../i18n';
import type { Outlook, ServerView } from '../run';
import { awayOf, costOf, cutLine, isLoss, isSlow, latest, sinceFault, smallerSide, waitOf } from './facts';
import type { Known } from './facts';
import { ordered, redirected } from './ordered';
import { outageOf, strainOf } from './outage';
import { inOrder } from '../../engine/names';

export const situationOf = (known: Known): Situation =>
  failover(known) ??
  ordered(known) ??
  outcome(known) ??
  trouble(known) ??
  outageOf(known) ??
  strainOf(known) ??
  passing(known) ??
  calm(known);

// ── A master is away ───────────────────────────────────────────────────────────────────────────────────────────

/** The order in which failovers are shown: the furthest first, then those that will never come, then those that may. */
const urgency: Readonly<Record<Outlook['state'], number>> = {
  waitingVotes: 0,
  waitingElection: 1,
  noQuorum: 2,
  noReplica: 3,
  dataTooOld: 4,
  forbidden: 5,
  retry: 6,
  suspected: 7,
  unnoticed: 8,
  nobodyLeft: 9,
  minority: 9,
  newAddresses: 9,
  replicaCutOff: 9,
  uncertain: 9,
};

function failover(known: Known): Situation | null {
  const troubled = known.outlook
    .filter((one) => isInTrouble(one, known))
    .toSorted((a, b) => urgency[a.state] - urgency[b.state]);
  const [first] = troubled;
  if (!first) return null;
  if (hasReturned(first.master, known)) return { type: 'returning', node: first.master, how: 'doubted' };
  return fromOutlook(
    first,
    troubled.filter(({ state }) => state === first.state),
    known,
  );
}

/** A master that serves is in no trouble, even if others suspect it, unless a cut has shut it off. */
function isInTrouble({ master }: Outlook, { nodes, ring, notes }: Known): boolean {
  const node = nodes.find(({ name }) => name === master);
  const serves = ring.every(({ owner, served }) => owner !== master || served);
  if (!node || node.process !== 'up' || node.failed || !serves) return true;
  const line = latest(notes, 'cut', 'healed');
  return line?.type === 'cut' && smallerSide(line).includes(master);
}

/** `alike` are all masters in the same state. */
function fromOutlook(first: Outlook, alike: readonly Outlook[], known: Known): Situation | null {
  const { master: node, replica, have, need, state } = first;
  const masters = alike.map(({ master }) => master);
  const refused = refusedBy(masters, known);
  switch (state) {
    case 'unnoticed':
      return unnoticed(node, known);
    case 'suspected':
      return { type: 'suspected', node, have, need, ...reachOf(node, known) };
    case 'waitingElection':
      return { type: 'failed', nodes: masters, candidate: alike.length === 1 ? replica : null };
    case 'waitingVotes': {
      const yes = known.nodes.find(({ name }) => name === replica)?.election?.voters ?? [];
      return { type: 'asksVotes', nodes: replicasIn(alike), masters, need, yes, refused };
    }
    case 'noQuorum':
      return { type: 'noQuorum', nodes: masters, have, need, refused };
    case 'noReplica':
      return { type: 'noReplica', nodes: masters, refused };
    case 'retry':
      return { type: 'retry', node, replica, have, need };
    case 'dataTooOld':
      return { type: 'dataTooOld', node, replica, never: wasNever(have) };
    case 'forbidden':
      return { type: 'forbidden', node, replica };
    default:
      return null;
  }
}

const replicasIn = (some: readonly Outlook[]): readonly string[] =>
  some.flatMap(({ replica }) => (replica === null ? [] : [replica]));

/** All nodes that were taken away in the same way and are not missed yet. */
function unnoticed(name: string, known: Known): Situation {
  const { nodes, notes, atRisk } = known;
  const node = nodes.find((one) => one.name === name);
  const away = node ? awayOf(node, notes) : 'killed';
  const others = nodes.filter(
    (one) => one.process !== 'up' && one.process === one.state && awayOf(one, notes) === away,
  );
  const timeout = waitOf(known, 'cluster-node-timeout');
  const gone = [name, ...others.map((one) => one.name).filter((other) => other !== name)];
  return { type: 'unnoticed', nodes: gone, away, timeout, atRisk: away === 'cutOff' ? atRisk : 0 };
}

/** Whether clients can still reach a master that the others miss, and how many writes are at risk there. */
function reachOf(name: string, { nodes, ring, atRisk }: Known) {
  const isUp = nodes.some((node) => node.name === name && node.process === 'up');
  const reached = isUp && ring.some(({ owner, served }) => owner === name && served);
  return { reached, atRisk: reached ? atRisk : 0 };
}

function refusedBy(masters: readonly string[], { ring }: Pick<Known, 'ring'>): Refused {
  if (ring.every(({ served }) => !served)) return 'all';
  return ring.some(({ owner, served }) => !served && masters.includes(owner ?? '')) ? 'own' : 'none';
}

// ── What it led to ─────────────────────────────────────────────────────────────────────────────────────────────

function outcome(known: Known): Situation | null {
  const { notes, ring } = known;
  const since = sinceFault(notes);
  const cost = costOf(known);
  const turn = latest(since, 'promoted', 'demoted', 'replicaMigrated', 'replicates');
  if (turn?.type === 'replicaMigrated')
    return { type: 'follows', node: turn.process, master: turn.master, left: turn.from };
  if (turn?.type === 'replicates' && turn.why === 'told')
    return { type: 'follows', node: turn.process, master: turn.master, left: null };

  const fault = notes.findLast(isFault);
  const isBack = fault?.type === 'restarted' || fault?.type === 'thawed' || fault?.type === 'healed';
  const promoted = since.filter((note) => note.type === 'promoted').map(({ process }) => process);
  const order = latest(since, 'manualFailoverStarted');
  if (order && promoted.includes(order.process))
    return { type: 'handedOver', node: order.process, master: order.master, ...cost };
  if (turn?.type === 'demoted' && (isBack || promoted.length === 0))
    return { type: 'rejoined', node: turn.process, master: turn.master, ...cost };
  if (promoted.length === 0) return null;
  const open = ring.some(({ served }) => !served);
  return { type: 'promoted', nodes: [...new Set(promoted)].toSorted(inOrder), open, ...cost };
}

// ── Other trouble ──────────────────────────────────────────────────────────────────────────────────────────────

function trouble(known: Known): Situation | null {
  const { nodes, notes } = known;
  for (const node of nodes) {
    const how = outOfStep(node);
    if (how && hasReturned(node.name, known)) return { type: 'returning', node: node.name, how };
  }
  const refusing = nodes.filter(({ refusesWrites }) => refusesWrites);
  if (refusing.length > 0) return { type: 'refusing', nodes: namesOf(refusing) };
  const gone = nodes.filter(({ process, failed, cutOff }) => process !== 'up' || (failed && cutOff));
  if (gone.length > 0) return replicaAway(gone, known);
  const owners = nodes.filter(({ slots }) => slots.length > 0);
  const down = owners.filter(({ clusterState }) => clusterState === 'fail');
  if (down.length > 0) {
    const why = latest(notes, 'clusterDown')?.why ?? 'uncovered';
    return { type: 'clusterDown', why, nodes: namesOf(down), everywhere: down.length === owners.length };
  }
  const suspect = nodes.find(({ state }) => state !== 'up');
  if (suspect) {
    const { name: node, suspicions: have, needed: need } = suspect;
    return { type: 'suspected', node, have, need, ...reachOf(node, known) };
  }
  const copying = nodes.find((node) => node.copying !== null);
  return copying ? { type: 'copying', node: copying.name, master: copying.master ?? '' } : null;
}

const namesOf = (nodes: readonly ServerView[]): readonly string[] => nodes.map(({ name }) => name);

/** For nodes that served no slot. */
function replicaAway(gone: readonly ServerView[], { nodes, notes }: Known): Situation {
  const [first] = gone as [ServerView, ...ServerView[]];
  const away = awayOf(first, notes);
  const alike = gone.filter((node) => awayOf(node, notes) === away && node.role === first.role);
  const masters = [...new Set(alike.flatMap(({ role, master }) => (role === 'replica' && master) || []))];
  const alone = !nodes.some(({ process, master }) => process === 'up' && masters.includes(master ?? ''));
  return { type: 'replicaAway', nodes: namesOf(alike), away, masters, alone };
}

/** What is not settled yet with a node that has come back. */
function outOfStep({ state, claims, clusterState, slots }: ServerView): Returning | null {
  if (claims !== null) return 'claims';
  if (state !== 'up') return 'doubted';
  return clusterState === 'fail' && slots.length > 0 ? 'waits' : null;
}

/** A person has brought it back, nothing was done to it since, and it can be reached. */
function hasReturned(name: string, { nodes, notes }: Known): boolean {
  const node = nodes.find((one) => one.name === name);
  if (!node || node.process !== 'up' || node.cutOff) return false;
  const cut = latest(notes, 'cut');
  const wasCutOff = cut !== undefined && smallerSide(cut).includes(name);
  const action = notes.findLast(
    (note) => isAction(note) && (note.process === name || (note.type === 'healed' && wasCutOff)),
  );
  return action?.type === 'restarted' || action?.type === 'thawed' || action?.type === 'healed';
}

// ── Every slot is served ───────────────────────────────────────────────────────────────────────────────────────

function passing(known: Known): Situation | null {
  const { notes, justFrom } = known;
  const note = latest(notes, 'staleRead', 'redirected');
  if (!note || note.n < justFrom || notes.some(({ n, type }) => type === 'typed' && note.causes.includes(n)))
    return null;
  return note.type === 'staleRead' ? { type: 'stale', node: note.from } : redirected(note, true);
}

/** From then on it is worth a word, µs. */
const UNFED_US = 1_000_000;

function calm(known: Known): Situation {
  const { nodes, notes } = known;
  const line = cutLine(known);
  const unfed = line && nodes.find((node) => node.process === 'up' && (node.behind ?? 0) >= UNFED_US);
  if (unfed) return { type: 'unfed', node: unfed.name, master: unfed.master ?? '' };
  if (line) return line;
  if (notes.some(isLoss)) return { type: 'recovered', ...costOf(known) };
  const behind = nodes.filter(({ name, master }) => isSlow(name, notes, master));
  if (behind.length > 0) {
    const masters = [...new Set(behind.map(({ master }) => master ?? ''))];
    return { type: 'lagging', replicas: namesOf(behind), masters };
  }
  const masters = nodes.filter(({ slots }) => slots.length > 0);
  const replicas = nodes.filter(({ role }) => role === 'replica');
  const counts = new Set(masters.map(({ name }) => replicas.filter(({ master }) => master === name).length));
  const each = counts.size === 1 ? ([...counts][0] ?? null) : null;
  return { type: 'quiet', masters: masters.length, replicas: replicas.length, each };
}
