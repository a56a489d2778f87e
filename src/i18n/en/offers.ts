// What can be done now, in English.
import type { OfferTexts } from '../texts/stage/offers.ts';
import { count, length, number } from './format.ts';
import { loadOffers } from './load.ts';
import { isTrafficName, isZoneName } from '../../engine/names.ts';
import { versionName } from '../../engine/versions/index.ts';
import { zoneName } from '../texts/stage/stage.ts';
import type { RoleNoun } from './roleNoun.ts';

const named = (who: string): string => (isZoneName(who) ? `zone ${zoneName(who)}` : who);
/**
 * Names the other end of a link. The workload is "the client", because the picture does not show its name.
 */
const peer = (name: string): string => (isTrafficName(name) ? 'the client' : name);
const size = (bytes: number): string => (bytes < 1 << 20 ? `${bytes >> 10} kB` : `${bytes >> 20} MB`);
const time = (us: number): string => length(us).replace('.0', '');

export const offers = (roleNoun: RoleNoun): OfferTexts => ({
  names: {
    ...loadOffers(roleNoun),
    kill: ({ who }) => `Kill ${named(who)}`,
    restart: ({ who, version }) =>
      `Bring ${who === '*' ? 'all' : named(who)} back${version ? ` as ${versionName(version)}` : ''}`,
    restartEmpty: ({ who }) => `Bring ${who} back with an empty disk`,
    restartAs: ({ who, whom }) => `Bring ${who} back as ${whom}`,
    freeze: ({ who, whom }) => `Freeze ${who}${whom && `, so that it cannot replace ${whom}`}`,
    thaw: ({ who }) => `Thaw ${who}`,
    cutOff: ({ who }) => `Cut ${named(who)} off`,
    heal: ({ who }) => `Reconnect ${named(who)}`,
    unplug: ({ who }) => `Cut the power to ${who}`,
    processor: ({ who, amount }) => `Run ${who} at ${time(amount)} a command`,
    stallDisk: ({ who, amount }) => `Stall the disk of ${who} for ${time(amount)}`,
    promote: ({ who }) => `Make ${who} the ${roleNoun.master}`,
    promoteUnasked: ({ who, whom }) => `Make ${who} the ${roleNoun.master} without asking ${whom}`,
    promoteUnvoted: ({ who }) => `Make ${who} the ${roleNoun.master} without a vote`,
    detach: ({ who, whom }) => `Detach ${who} from ${whom}`,
    follow: ({ who, whom }) => `Make ${who} a replica of ${whom}`,
    replace: ({ who }) => `Force a failover of ${who} without a vote`,
    repoint: ({ who }) => `Point the clients at ${who}`,
    join: ({ who }) => `Add ${who} to the cluster`,
    joinAsReplica: ({ who, whom }) => `Add ${who} as a replica of ${whom}`,
    meet: ({ who, whom }) => `Introduce ${who} to ${whom}`,
    addReplica: ({ who }) => `Start a server to be a replica of ${who}`,
    fill: ({ who }) => `Give ${who} a share of the slots`,
    empty: ({ who }) => `Move the slots of ${who} to the others`,
    remove: ({ who }) => `Remove ${who} from the cluster`,
    forget: ({ who }) => `Make the others forget ${who}`,
    shutDown: ({ who }) => `Shut ${who} down`,
    resetSentinel: ({ who, whom }) => `Make ${who} forget ${whom}`,
    wait: ({ who }) => `Write to ${who} and wait for its replicas`,
    guard: ({ who }) => `Let ${who} take writes without replicas`,
    keepAof: ({ who }) => `Log the writes of ${who} to an append-only file`,
    memory: ({ who }) => `Take the memory limit off ${who}`,
    healLink: ({ who, whom }) => `Heal the link between ${who} and ${peer(whom)}`,
    restoreLink: ({ who, whom }) => `Restore the link between ${who} and ${peer(whom)}`,
    moveBack: ({ who }) => `Restart ${who} at its old address`,
    reboot: ({ who }) => `Restart ${who} with its redis.conf`,
    unlock: ({ who }) => `Let ${who} accept all clients`,
    upgrade: ({ who, version }) => `Restart ${who} as ${version ? versionName(version) : 'another version'}`,
    masterauth: ({ who }) => `Correct the masterauth of ${who}`,
    priority: ({ who }) => `Raise the replica-priority of ${who} from 0`,
    unpause: ({ who }) => `End the pause of ${who}`,
    abortFailover: ({ who }) => `Abort the failover of ${who}`,
    monitor: ({ who, whom }) => `Make ${who} watch ${whom}`,
    create: () => 'Create the cluster',
    meetAll: () => 'Introduce the nodes to each other',
    assign: ({ who }) => `Give ${who} the slots that no node claims`,
    finishMove: ({ who, amount }) => `Move the rest of slot ${amount} to ${who}`,
    closeSlots: ({ who }) => `Cancel the slot migration on ${who}`,
    slowLink: ({ amount }) => `Slow it down to ${time(amount)}`,
    lossyLink: ({ amount }) => `Lose ${amount} % of its packets`,
    cutLink: () => 'Cut it',
    cutClient: () => 'Cut off from all servers',
    cutShard: ({ who }) => `Cut ${who} off, with the clients on its side`,
    killShard: ({ who }) => `Kill ${who} and its replicas`,
    unplugAll: () => 'Cut the power to all servers',
    chaos: ({ amount }) => (amount > 0 ? 'Start random faults' : 'Stop random faults'),
    job: ({ whom }) =>
      ({ cache: 'Switch to a cache for a database', orders: 'Switch to storing orders' })[whom] ??
      'Switch to plain reads and writes',
    lessTraffic: ({ amount }) => `Lower the traffic to ${number(amount)} a second`,
    followMaster: () => `Let the client follow the new ${roleNoun.master}`,
    loseReplies: ({ who }) => `Lose the replies of ${who}`,
    hotKey: ({ amount }) => (amount > 0 ? 'Make one key hot' : 'Use all keys evenly'),
    readFrom: ({ amount }) => (amount > 0 ? 'Read from replicas too' : `Read from ${roleNoun.masters} only`),
    valueSize: ({ amount }) => (amount > 0 ? `Write large values (${size(amount)})` : 'Write short values'),
    snapshot: () => 'Take a snapshot',
    moveSlots: ({ whom, amount }) =>
      amount > 1 ? `Move ${count(amount, 'slot', 'slots')} to ${whom}` : `Move its slot to ${whom}`,
    newReplica: ({ who, amount }) =>
      `Add a replica of ${who}${amount > 0 ? ', which it needs to take writes' : ''}`,
    newMaster: ({ amount }) =>
      `Add a ${roleNoun.master}, with ${amount > 0 ? `${count(amount, 'replica', 'replicas')} and ` : ''}its share of the slots`,
    newSentinels: () => 'Add three sentinels',
    makeCluster: ({ amount }) => (amount > 0 ? 'Continue making it a cluster' : 'Make it a cluster'),
    scaleIn: ({ who, amount }) =>
      `Scale in: remove ${who}${amount > 1 ? ' and its replicas' : amount > 0 ? ' and its replica' : ''}`,
    newClient: () => 'Add a client',
    changeVersion: ({ who, whom }) => `Restart ${who} as ${whom}`,
    healAll: () => 'Heal the network',
    add: () => 'Start an empty server',
    rebalance: () => 'Spread the slots evenly',
    repair: () => 'Check the slots and repair them',
  },
  costly: (name) => `${name} (may lose data)`,
  costlyIn: (name, world) => `${name} (may lose data in ${world})`,
  stopping: (name, mayLoseData) => `${name} (may ${mayLoseData ? 'lose data and ' : ''}stop writes)`,
  interrupting: (name) => `${name} (short outage)`,
  groups: {
    faults: 'Other faults',
    process: 'Its process and links',
    role: `${roleNoun.Master} and replicas`,
    members: 'Members and slots',
    promises: 'Safety of writes',
    machine: 'Its machine',
  },
  menu: (node) => `What can be done to ${node}`,
  noPassword: 'This page does not know the password, so actions that send a command are left out.',
  more: 'More',
  back: 'Back',
  wait: {
    title: 'Write and WAIT',
    replicas: 'Replicas',
    timeout: 'Wait at most, ms',
    range: (least, most) => `A whole number from ${least} to ${most}`,
  },
});
