// Carries out every offer of every deployment in a run of the real engine. None may be refused, and each must do what it says.
import { expect, test } from 'vitest';
import { create, refusalText } from '../../engine';
import type { Action, Instant, Note, Simulation } from '../../engine';
import { offers as texts } from '../../i18n/en/offers';
import type { OfferKind } from '../../i18n/offers';
import type { NodeView, ServerView } from '../run';
import { formatReply } from '../../runs/rediscli';
import { hasSlots } from '../diagram/servers';
import { isIn, replicasOf, serverNamed } from './offer';
import type { Offer, OfferContext } from './offer';
import { offersFor, offersForAll } from './offers';
import { isolatedIn, offerContextOf } from './context';

interface Stage {
  readonly simulation: Simulation;
  readonly notes: Note[];
}

const look = ({ simulation }: Stage): OfferContext => {
  const { cuts, nodes, sentinels } = simulation.survey();
  return offerContextOf({ nodes: [...nodes, ...sentinels], run: simulation }, isolatedIn(cuts));
};

const wait = ({ simulation }: Stage, seconds: number): void =>
  simulation.runUntil((simulation.now + seconds * 1_000_000) as Instant);

function begin(config: Readonly<Record<string, unknown>>, before: readonly (Action | number)[]): Stage {
  const notes: Note[] = [];
  const listener = { note: (note: Note) => void notes.push(note) };
  const stage = { simulation: create({ rate: 10, ...config }, 7, { listener }), notes };
  wait(stage, 2);
  for (const each of before)
    if (typeof each === 'number') wait(stage, each);
    else expect(stage.simulation.act(each)).toBeNull();
  return stage;
}

// ── What each offer must lead to ───────────────────────────────────────────────────────────────────────────────

interface Outcome {
  readonly before: OfferContext;
  readonly after: OfferContext;
  /** The answers to the commands, in order. */
  readonly answers: readonly Extract<Note, { type: 'reply' }>['reply'][];
  readonly notes: readonly Note[];
  readonly ask: (id: string, ...argv: string[]) => string;
}

const inZone = ({ nodes }: OfferContext, who: string): readonly NodeView[] =>
  nodes.filter(({ name, zone }) => name === who || zone === who);
const whoIn = (context: OfferContext, name: string): Partial<ServerView> => serverNamed(context, name) ?? {};
const isMaster = ({ who }: Offer, { after }: Outcome): boolean => whoIn(after, who).role === 'master';
const follows = ({ who, whom }: Offer, { after }: Outcome): boolean => whoIn(after, who).master === whom;
const setTo =
  (parameter: string, value: (offer: Offer) => string) =>
  (offer: Offer, { ask }: Outcome) =>
    ask(offer.who, 'CONFIG', 'GET', parameter) === `1) "${parameter}"\n2) "${value(offer)}"`;
const everybody =
  (process: NodeView['process']) =>
  (offer: Offer, { after }: Outcome) =>
    inZone(after, offer.who).every((node) => node.process === process);
const isDone = (_: Offer, { notes }: Outcome): boolean =>
  notes.some((note) => note.type === 'operatorDone' && note.ok);
const slotsIn = (node: Partial<ServerView>): number =>
  (node.slots ?? []).reduce((sum, [first, last]) => sum + last - first + 1, 0);

const does: Readonly<Record<OfferKind, (offer: Offer, outcome: Outcome) => boolean>> = {
  kill: everybody('dead'),
  unplug: everybody('dead'),
  restart: everybody('up'),
  restartEmpty: everybody('up'),
  freeze: everybody('frozen'),
  thaw: everybody('up'),
  cutOff: ({ who }, { after }) => inZone(after, who).every(({ name }) => after.isolated.has(name)),
  heal: ({ who }, { after }) => inZone(after, who).every(({ name }) => !after.isolated.has(name)),
  healAll: (_, { after }) => after.isolated.size === 0,
  processor: ({ who, amount }, { after }) => whoIn(after, who).commandTime === amount,
  stallDisk: ({ amount }, { notes }) =>
    notes.some((note) => note.type === 'diskStalled' && note.stall === amount),
  promote: isMaster,
  promoteUnasked: isMaster,
  promoteUnvoted: isMaster,
  detach: isMaster,
  follow: follows,
  replace: ({ who }, { after }) => after.nodes.some(({ name, role }) => name !== who && role === 'master'),
  repoint: ({ who }, { after }) => whoIn(after, who).isEndpoint === true,
  join: ({ who }, { after }) => whoIn(after, who).knows === after.nodes.length,
  joinAsReplica: follows,
  meet: ({ who, whom }, { after }) => whoIn(after, who).knows === whoIn(after, whom).knows,
  empty: ({ who }, { after }) => slotsIn(whoIn(after, who)) === 0,
  remove: ({ who }, { after }) => whoIn(after, who).knows === 1,
  forget: ({ who }, { before, after }) =>
    after.servers.some(({ name, knows }) => name !== who && knows < (whoIn(before, name).knows ?? 0)),
  wait: (_, { answers }) => answers.at(-1)?.type === 'integer',
  guard: setTo('min-replicas-to-write', ({ amount }) => `${amount}`),
  keepNothing: setTo('save', () => ''),
  keepRdb: setTo('save', () => '5 1'),
  keepAof: setTo('appendonly', () => 'yes'),
  memory: setTo('maxmemory', ({ amount }) => `${amount}`),
  add: (_, { before, after }) => after.nodes.length === before.nodes.length + 1,
  rebalance: (_, { after }) =>
    after.servers.every((node) => node.role === 'replica' || node.knows === 1 || slotsIn(node) > 3000),
  repair: isDone,
};

// ── Carrying it out ────────────────────────────────────────────────────────────────────────────────────────────

const replies = (notes: readonly Note[]) =>
  notes.flatMap((note) => (note.type === 'reply' ? [note.reply] : []));

/** Runs until the outcome is there, but at most so long. */
const longest = { command: 10, work: 120 }; // s of virtual time

function carryOut(stage: Stage, offer: Offer): string[] {
  const { simulation, notes } = stage;
  const checkpoint = simulation.checkpoint();
  const told = notes.length;
  const before = look(stage);
  const ask = (id: string, ...argv: string[]): string => {
    simulation.act({ type: 'command', id, argv });
    wait(stage, 0.1);
    return formatReply(replies(notes).at(-1) ?? { type: 'null' }, argv);
  };
  const refusals = offer.actions.flatMap((action) => simulation.act(action) ?? []).map(refusalText);
  const isWork = offer.actions.some(({ type }) => type === 'operate');
  const isOver = () => !isWork || notes.slice(told).some(({ type }) => type === 'operatorDone');
  const isDone = () => {
    const news = notes.slice(told);
    return (
      isOver() &&
      does[offer.kind](offer, { before, after: look(stage), answers: replies(news), notes: news, ask })
    );
  };
  const end = simulation.now + (isWork ? longest.work : longest.command) * 1_000_000;
  let done = false;
  while (!done && simulation.now < end) {
    wait(stage, 0.5);
    done = isDone();
  }
  const errors = replies(notes.slice(told)).flatMap((reply) => (reply.type === 'error' ? [reply.text] : []));
  simulation.restore(checkpoint);
  notes.length = told;
  const name = texts.names[offer.kind](offer);
  return [...refusals, ...errors, ...(done ? [] : ['nothing came of it'])].map((why) => `${name}: ${why}`);
}

const fewSlots = 200; // more would take the test a minute

/** Of offers that differ only in which of several similar nodes they are about, the first. */
function distinct(stage: Stage): Offer[] {
  const context = look(stage);
  const kindOf = (name: string): string => {
    const node = context.nodes.find((one) => one.name === name);
    return node ? `${node.role} ${node.state} ${hasSlots(node)} ${replicasOf(node, context).length > 0}` : '';
  };
  const isQuick = ({ kind, who }: Offer): boolean =>
    kind === 'empty'
      ? slotsIn(whoIn(context, who)) < fewSlots
      : kind !== 'rebalance' || context.servers.every((node) => slotsIn(node) < 16_384 / 3 + fewSlots);
  const all = [...offersForAll(context), ...context.nodes.flatMap((node) => offersFor(node, context))];
  const keyed = all
    .filter(isQuick)
    .map(
      (offer) => [`${offer.kind} ${kindOf(offer.who)} ${kindOf(offer.whom)} ${offer.amount}`, offer] as const,
    );
  return [...new Map(keyed.toReversed()).values()].toReversed();
}

// ── The worlds ─────────────────────────────────────────────────────────────────────────────────────────────────

const kill = (id: string): Action => ({ type: 'kill', id });
const cut = (id: string): Action => ({ type: 'cut', from: [id], to: ['*'], oneWay: false });
const tell = (id: string, line: string): Action => ({ type: 'command', id, argv: line.split(' ') });
/** Three masters with so many slots each. */
const shared = (second: number, third: number): Action[] => [
  tell('n1', `CLUSTER ADDSLOTSRANGE 0 ${second - 1}`),
  tell('n2', `CLUSTER ADDSLOTSRANGE ${second} ${third - 1}`),
  tell('n3', `CLUSTER ADDSLOTSRANGE ${third} 16383`),
  tell('n1', 'CLUSTER MEET 127.0.0.1 7001'),
  tell('n1', 'CLUSTER MEET 127.0.0.1 7002'),
];

const cluster = { masters: 3, replicas: 1 };
const unformed = { masters: 3, replicas: 0, formed: false, rate: 0 };
const alone = { deployment: 'standalone', masters: 1, replicas: 0 };
const group = { deployment: 'replication', masters: 1, replicas: 2 };
const watched = { ...group, deployment: 'sentinel', sentinels: 3, quorum: 2 };

type Moment = readonly [config: Readonly<Record<string, unknown>>, before: readonly (Action | number)[]];
const moments: Readonly<Record<string, Moment>> = {
  'a cluster': [{ ...cluster, spares: 1, zones: 3 }, []],
  'a cluster at IPv6 addresses': [{ ...cluster, spares: 1, ip: '::1' }, []],
  'a cluster that has lost a master': [cluster, [kill('n1'), 1]],
  'a cluster that has replaced a master': [cluster, [kill('n1'), 15]],
  'a cluster with a node cut off and one frozen': [cluster, [cut('n1'), { type: 'freeze', id: 'n5' }, 1]],
  'a cluster with a small master': [unformed, [...shared(8000, 16_300), 10]],
  'an uneven cluster': [unformed, [...shared(5600, 11_000), 10]],
  'a standalone server': [alone, []],
  'two standalone servers': [alone, [{ type: 'add' }, 1]],
  'a master and its replicas': [group, []],
  'a master and its replicas at IPv6 addresses': [{ ...group, ip: '::1' }, []],
  'replicas that are known by another name': [
    { ...group, parameters: { 'replica-announce-ip': 'localhost' } },
    [],
  ],
  'replicas without a master': [group, [kill('n1'), 1]],
  'a replica that was promoted by hand': [group, [kill('n1'), tell('n2', 'REPLICAOF NO ONE'), 1]],
  sentinels: [watched, []],
};

/** The effect of a setting does not depend on the state of the world. */
const isSetting = (offer: Offer): boolean => isIn('promises', offer) || isIn('machine', offer);

test('every offer is carried out, and does what it says', { timeout: 60_000 }, () => {
  const carried = new Set<OfferKind>();
  const set = new Set<string>();
  const wrong = Object.entries(moments).flatMap(([name, moment]) => {
    const stage = begin(...moment);
    return distinct(stage).flatMap((offer) => {
      const setting = `${stage.simulation.config.deployment} ${offer.kind} ${offer.amount}`;
      if (isSetting(offer) && set.has(setting)) return [];
      set.add(setting);
      carried.add(offer.kind);
      return carryOut(stage, offer).map((why) => `${name}: ${why}`);
    });
  });
  expect(wrong).toEqual([]);
  expect([...carried].toSorted()).toEqual(Object.keys(does).toSorted());
});
