// Finds the present situation of a world without slots from the servers, what sentinels believe of them, and the latest notes.
// The first condition that holds is shown. Pure; i18n has the words.
import { isAction } from '../../engine/actions/notes';
import type { SlotlessSituation, Keeps } from '../../i18n';
import type { NodeView, Note, ServerView } from '../run';
import {
  awayOf,
  costOf,
  cutLine,
  isLoss,
  isSlow,
  latest,
  sinceFault,
  smallerSide,
  waitOf,
  wordsOf,
} from './facts';
import { repeatedCopyOf } from './copyLoop';
import type { Known } from './facts';
import type { Tone } from './tone';

export function slotlessSituationOf(known: Known): SlotlessSituation {
  const servers = known.nodes;
  const master = servers.find(({ slots }) => slots.length > 0) ?? servers[0];
  if (!master) return { type: 'well', ...costOf(known) };
  const group = { ...known, servers, master };
  return (
    failover(group) ??
    silence(group) ??
    repeatedCopyOf(group) ??
    aftermath(group) ??
    trouble(group) ??
    calm(group)
  );
}

interface Group extends Known {
  readonly servers: readonly ServerView[];
  readonly master: ServerView;
}

const isUp = ({ process }: NodeView): boolean => process === 'up';
const namesOf = (nodes: readonly NodeView[]): readonly string[] => nodes.map(({ name }) => name);

// ── Sentinels at work ──────────────────────────────────────────────────────────────────────────────────────────

function failover({ sentinels, master }: Group): SlotlessSituation | null {
  const running = sentinels.filter(isUp);
  const wanted = running.flatMap(({ name, failover: led }) => (led ? { ...led, sentinel: name } : []));
  const leader = wanted.find(({ state }) => state !== 'wait_start');
  if (leader) {
    const { sentinel, state, promoted } = leader;
    return { type: 'leads', sentinel, state, promoted };
  }
  const [candidate] = wanted.toSorted((a, b) => b.votes - a.votes);
  if (!candidate || running.length < majority(sentinels)) return null;
  const { sentinel, votes: have, needed: need } = candidate;
  return { type: 'leader', node: master.name, sentinel, have, need };
}

const majority = (sentinels: Known['sentinels']): number => Math.floor(sentinels.length / 2) + 1;

/** How many sentinels a failover needs: the quorum to agree that the master is down, a majority to elect a leader. */
const neededOf = (sentinels: Known['sentinels']): number =>
  Math.max(majority(sentinels), ...sentinels.map(({ quorum }) => quorum));

// ── The master does not serve ──────────────────────────────────────────────────────────────────────────────────

function silence(group: Group): SlotlessSituation | null {
  const { master, servers, sentinels, notes, atRisk } = group;
  const others = servers.filter((node) => node !== master && node.role === 'master' && isUp(node));
  const gone = !isUp(master);
  const isolated = walledOff(notes);
  if (
    others.length > 0 &&
    !gone &&
    (sentinels.length === 0 || others.some(({ name }) => isolated.has(name)))
  ) {
    const nodes = [master, ...others];
    const refusing = nodes.filter(({ refusesWrites }) => refusesWrites);
    return { type: 'twoMasters', nodes: namesOf(nodes), refusing: namesOf(refusing), atRisk };
  }
  if (others[0] && !gone) return { type: 'returning', node: others[0].name, master: master.name };
  const isAway = gone || isolated.has(master.name);
  if (sentinels.length > 0 && (isAway || master.suspicions > 0)) return judged(group);
  if (!isAway || (gone && others.length > 0)) return null;
  return silent(group, servers.length === 1 ? 'restart' : 'hand');
}

const silent = (
  group: Group,
  hope: Extract<SlotlessSituation, { type: 'silent' }>['hope'],
): SlotlessSituation => ({
  type: 'silent',
  node: group.master.name,
  away: awayOf(group.master, group.notes),
  hope,
  timeout: waitOf(group, 'down-after-milliseconds'),
  atRisk: isUp(group.master) ? group.atRisk : 0,
});

/** The processes that a cut still shuts off: the smaller side of each. */
function walledOff(notes: readonly Note[]): ReadonlySet<string> {
  const last = notes.findLastIndex(({ type }) => type === 'healed');
  const cuts = notes.slice(last + 1).filter((note) => note.type === 'cut');
  return new Set(cuts.flatMap(smallerSide));
}

function judged(group: Group): SlotlessSituation {
  const { master, servers, sentinels } = group;
  const { name: node, failed, suspicions, needed } = master;
  const have = sentinels.filter(isUp).length;
  const need = neededOf(sentinels);
  if (have < need) return { type: 'tooFew', node, have, need };
  if (failed && servers.every((one) => one === master || !isUp(one))) return { type: 'noReplica', node };
  if (failed) return { type: 'odown', node };
  if (suspicions > 0) return { type: 'sdown', node, have: suspicions, need: needed };
  return silent(group, 'sentinels');
}

// ── What it led to ─────────────────────────────────────────────────────────────────────────────────────────────

function aftermath(group: Group): SlotlessSituation | null {
  const { notes, master, servers, sentinels } = group;
  const turn = notes.findLast((note) => turns.has(note.type));
  const cost = costOf(group);
  const node = servers.find(({ name }) => name === turn?.process);
  switch (turn?.type) {
    case 'becameMaster':
      if (sentinels.length > 0) return { type: 'switched', node: master.name, ...cost };
      return { type: 'byHand', node: turn.process, others: strayed(group), ...cost };
    case 'becameReplica':
      if (node?.role !== 'replica' || node.master === null) return null;
      if (wasAway(turn, notes)) return { type: 'follows', node: node.name, master: node.master, ...cost };
      if (sentinels.length > 0) return { type: 'switched', node: master.name, ...cost };
      return latest(sinceFault(notes), 'becameMaster')
        ? { type: 'byHand', node: master.name, others: strayed(group), ...cost }
        : null;
    case 'restarted': {
      if (!node || !isUp(node) || node.role !== 'master') return null;
      const loaded = notes.findLast(
        (note) => note.n > turn.n && note.type === 'loaded' && note.process === node.name,
      );
      if (loaded?.type === 'loaded')
        return { type: 'back', node: node.name, from: loaded.from, keys: loaded.keys, ...cost };
      return turn.n >= group.justFrom
        ? { type: 'starting', node: node.name }
        : { type: 'back', node: node.name, from: null, keys: 0, ...cost };
    }
    default:
      return null;
  }
}

/** Running replicas that follow neither the master nor one of its followers. */
const strayed = ({ servers, master }: Group): readonly string[] =>
  namesOf(
    servers.filter(
      (node) =>
        node.role === 'replica' &&
        node.master !== master.name &&
        isUp(node) &&
        !servers.some(({ name, master: above }) => name === node.master && above === master.name),
    ),
  );

const turns: ReadonlySet<Note['type']> = new Set([
  'becameMaster',
  'becameReplica',
  'restarted',
  'killed',
  'unplugged',
  'exited',
  'frozen',
  'thawed',
  'cut',
  'healed',
]);

/** A person brought it back before it was told to follow another master. */
const wasAway = ({ process, n }: Note, notes: readonly Note[]): boolean =>
  notes.some(
    (note) =>
      note.n < n &&
      isAction(note) &&
      ['restarted', 'thawed', 'healed'].includes(note.type) &&
      (note.process === process || note.type === 'healed'),
  );

// ── Other missing processes, and calm ──────────────────────────────────────────────────────────────────────────

/** Running replicas that get no new data, because a server before them in the chain is down. */
function cutShort(servers: readonly ServerView[]): ServerView[] {
  const named = new Map(servers.map((node) => [node.name, node]));
  const isFed = (node: ServerView, hops = servers.length): boolean => {
    const source = named.get(node.master ?? '');
    return source === undefined || (isUp(source) && hops > 0 && isFed(source, hops - 1));
  };
  return servers.filter((node) => isUp(node) && !isFed(node));
}

function trouble(group: Group): SlotlessSituation | null {
  const { servers, sentinels, master, notes } = group;
  const tilted = sentinels.find((node) => isUp(node) && node.tilt);
  if (tilted) return { type: 'tilt', sentinel: tilted.name };
  const watcher = sentinels.find((node) => !isUp(node));
  if (watcher) {
    const have = sentinels.filter(isUp).length;
    const need = neededOf(sentinels);
    return { type: 'sentinelAway', node: watcher.name, away: awayOf(watcher, notes), have, need };
  }
  if (master.refusesWrites) return { type: 'refusing', nodes: [master.name] };
  const gone = servers.filter((node) => node !== master && !isUp(node));
  const [first] = gone;
  if (first) {
    const away = awayOf(first, notes);
    const alike = gone.filter((node) => awayOf(node, notes) === away);
    const alone = servers.every((node) => node === master || !isUp(node));
    const behind = namesOf(cutShort(servers));
    return { type: 'replicaAway', nodes: namesOf(alike), away, master: master.name, alone, behind };
  }
  const copying = servers.find(({ copying: share }) => share !== null);
  if (copying) return { type: 'copying', node: copying.name, master: copying.master ?? master.name };
  const read = latest(notes, 'staleRead');
  if (read && read.n >= group.justFrom) return { type: 'stale', nodes: [read.from], seen: true };
  const behind = servers.filter(
    (node) => node.role === 'replica' && (!node.linkUp || isSlow(node.name, notes)),
  );
  return behind.length > 0 ? { type: 'stale', nodes: namesOf(behind), seen: false } : null;
}

function calm(group: Group): SlotlessSituation {
  const { servers, sentinels, master, notes, run } = group;
  const line = cutLine(group);
  if (line) return line;
  if (notes.some(isLoss)) return { type: 'well', ...costOf(group) };
  const node = master.name;
  if (run.config.deployment === 'standalone') return { type: 'alone', node, keeps: keptBy(group) };
  if (sentinels.length > 0)
    return { type: 'watched', node, sentinels: sentinels.length, need: neededOf(sentinels) };
  const replicas = servers.filter(({ role }) => role === 'replica');
  const chained = replicas.filter(({ master: above }) => above !== node).length;
  return { type: 'copied', node, replicas: replicas.length, chained };
}

/** What the disk keeps according to redis.conf; null once a person has changed it by a command. */
function keptBy({ notes, run }: Group): Keeps | null {
  if (notes.some((note) => /\b(?:save|append\w+)\b/i.test(wordsOf(note)))) return null;
  const { save, appendonly, appendfsync } = run.config.parameters;
  if (appendonly === 'yes') return appendfsync === 'always' ? 'aofAlways' : 'aof';
  return save === '' ? 'nothing' : 'rdb';
}

export const slotlessTone: Readonly<Record<SlotlessSituation['type'], Tone>> = {
  alone: 'ink',
  copied: 'ink',
  watched: 'ink',
  silent: 'failed',
  starting: 'ink',
  returning: 'ink',
  back: 'agreed',
  stale: 'redirected',
  copying: 'ink',
  replicaAway: 'suspected',
  refusing: 'failed',
  twoMasters: 'failed',
  byHand: 'agreed',
  sdown: 'suspected',
  odown: 'failed',
  tooFew: 'failed',
  noReplica: 'failed',
  leader: 'asking',
  leads: 'asking',
  switched: 'agreed',
  sentinelAway: 'suspected',
  tilt: 'redirected',
  follows: 'agreed',
  cutLine: 'ink',
  repeatedCopy: 'suspected',
  well: 'agreed',
};
