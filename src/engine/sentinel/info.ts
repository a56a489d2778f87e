// Reads the INFO of a server, and acts on it.
// Source: SPEC Q3, Q9, Q10; sentinelRefreshInstanceInfo, sentinelMasterLooksSane.
import { leadsTo } from './addresses.ts';
import { promotedOf } from './currentMaster.ts';
import { flushConf } from './conf.ts';
import { nameOf, tellOf } from './events.ts';
import { crash } from './failover.ts';
import { forceHello } from './hello.ts';
import { addReplica, masterOf } from './instances.ts';
import { atoi, strtoll, strtoull } from './numbers.ts';
import { endHandover, order } from './order.ts';
import type { Instance, Master, Replica, ReportedRole } from './state.ts';
import type { Turn } from './turn.ts';
import { traitsOf } from '../versions/index.ts';

/**
 * Reads a server's INFO line by line, and acts on it. A replica's fields count only after the line with its
 * role.
 */
export function onInfo(turn: Turn, server: Master | Replica, info: string): void {
  const { now, sentinel } = turn;
  server.info = info;
  if (server.role === 'slave') server.masterLinkDown = 0;
  let role: ReportedRole = 'none';
  for (const line of info.split('\r\n')) {
    const [, field = '', value = ''] = /^(\w+):([^]*)/.exec(line) ?? [];
    if (field === 'run_id') followRunId(turn, server, value.slice(0, 40));
    if (field === 'role') role = value === 'master' || value === 'slave' ? value : role;
    if (field === 'master_failover_state' && traitsOf(turn.process.server).coordinatedFailover)
      server.failingOverSince = value === 'no-failover' ? 0 : server.failingOverSince || now;
    if (server.role === 'master') discoverReplica(turn, server, field, value);
    else if (field === 'master_link_down_since_seconds')
      server.masterLinkDown = Number(strtoll(value)) * 1000;
    else if (role === 'slave') readReplica(server, field, value, now);
  }
  server.infoAt = now;
  followRole(turn, server, role);
  if (sentinel.tilt || server.role === 'master') return;
  const master = masterOf(sentinel, server);
  if (role === 'master') onReplicaIsMaster(turn, master, server);
  if (role === 'slave') onReplica(turn, master, server);
}

/** Q3. Records a server's run id. Another one means that it has restarted. */
function followRunId(turn: Turn, server: Master | Replica, runId: string): void {
  if (runId.length < 40) return;
  if (server.runId !== null && server.runId !== runId) {
    tellOf(turn, server, { type: '+reboot', about: nameOf(turn, server) });
    if (server.role === 'master' && server.rebootDownAfter !== 0) {
      server.rebooting = true;
      server.rebootedAt = turn.now;
    }
  }
  server.runId = runId;
}

/** Q3. Adds replicas that the master's INFO lists. */
function discoverReplica(turn: Turn, master: Master, field: string, value: string): void {
  if (!/^slave\d/.test(field)) return;
  const [, ip, port = ''] = /ip=([^,]*).*port=([^,]*)/.exec(value) ?? [];
  if (ip === undefined) return;
  const replica = addReplica(turn, master, { ip, port: atoi(port) });
  if (typeof replica === 'string') return;
  tellOf(turn, replica, { type: '+slave', about: nameOf(turn, replica) });
  flushConf(turn.process);
}

function readReplica(replica: Replica, field: string, value: string, now: number): void {
  switch (field) {
    case 'master_host':
      if (replica.masterHost?.toLowerCase() === value.toLowerCase()) return;
      replica.masterHost = value;
      replica.masterChangedAt = now;
      return;
    case 'master_port':
      if (replica.masterPort === atoi(value)) return;
      replica.masterPort = atoi(value);
      replica.masterChangedAt = now;
      return;
    case 'master_link_status':
      replica.masterLinkUp = value === 'up';
      return;
    case 'slave_priority':
      replica.priority = atoi(value);
      return;
    case 'slave_repl_offset':
      replica.offset = Number(strtoull(value));
      return;
    case 'replica_announced':
      replica.announced = atoi(value) !== 0;
      return;
    default:
  }
}

/** Q3. Records the role that a server reports, and publishes a change. */
function followRole(turn: Turn, server: Master | Replica, role: ReportedRole): void {
  if (role === server.roleReported) return;
  server.roleReported = role;
  server.roleReportedAt = turn.now;
  if (role === 'slave' && server.role === 'slave') server.masterChangedAt = turn.now;
  const type = role === server.role ? '+role-change' : '-role-change';
  const said = role === 'master' ? role : 'slave';
  tellOf(turn, server, { type, about: nameOf(turn, server), role: said }, ` new reported role is ${said}`);
}

/**
 * Q9. Handles a replica that says it is a master: either the awaited promotion, or an old master that has
 * come back.
 */
function onReplicaIsMaster(turn: Turn, master: Master, replica: Replica): void {
  if (replica.promoted && master.failover === 'wait_promotion') return onPromotion(turn, master, replica);
  const { now, sentinel } = turn;
  const wait = Number(sentinel.periods.publish) * 4;
  if (replica.promoted || !looksSane(turn, master) || !isUpFor(replica, wait, now)) return;
  if (now - replica.roleReportedAt > wait && order(turn, replica, master.address, master.configNote))
    tellOf(turn, replica, {
      type: '+convert-to-slave',
      about: nameOf(turn, replica),
      causes: [master.configNote],
    });
}

function onPromotion(turn: Turn, master: Master, replica: Replica): void {
  const { now, sentinel } = turn;
  master.configEpoch = master.failoverEpoch;
  master.failover = 'reconf_slaves';
  master.failoverChangedAt = now;
  flushConf(turn.process);
  const about = nameOf(turn, replica);
  const causes = [master.failoverNote];
  master.failoverNote = tellOf(turn, replica, {
    type: '+promoted-slave',
    about,
    epoch: Number(master.configEpoch),
    causes,
  });
  master.configNote = master.failoverNote;
  if (sentinel.crashAfter.promotion) return crash(turn, master.failoverNote);
  if (master.coordinated) endHandover(turn, master, replica);
  const next = {
    type: '+failover-state-reconf-slaves',
    about: nameOf(turn, master),
    causes: [master.failoverNote],
  } as const;
  tellOf(turn, master, next);
  forceHello(turn, master);
}

/**
 * Q10. Handles a replica's INFO. A replica of another server is corrected. One that was told to copy the new
 * master is followed through its steps.
 */
function onReplica(turn: Turn, master: Master, replica: Replica): void {
  const { now } = turn;
  const copies = { ip: replica.masterHost ?? '', port: replica.masterPort };
  const wait = Number(master.failoverTimeout);
  const isAstray = !leadsTo(turn, copies, master.address) && now - replica.masterChangedAt > wait;
  const isStuck = now - (replica.failingOverSince || now) > wait; // Q19
  if (
    (isAstray || isStuck) &&
    looksSane(turn, master) &&
    isUpFor(replica, wait, now) &&
    order(turn, replica, master.address, master.configNote)
  )
    tellOf(turn, replica, {
      type: '+fix-slave-config',
      about: nameOf(turn, replica),
      causes: [master.configNote],
    });
  const promoted = promotedOf(master);
  const causes = [master.failoverNote];
  if (replica.reconf === 'sent' && promoted !== null && leadsTo(turn, copies, promoted.address)) {
    replica.reconf = 'inprog';
    tellOf(turn, replica, { type: '+slave-reconf-inprog', about: nameOf(turn, replica), causes });
  }
  if (replica.reconf === 'inprog' && replica.masterLinkUp) {
    replica.reconf = 'none';
    replica.reconfDone = true;
    tellOf(turn, replica, { type: '+slave-reconf-done', about: nameOf(turn, replica), causes });
  }
}

/** Q10. Whether the master says that it is one, has said so lately, and is not held down. */
const looksSane = ({ now, sentinel }: Turn, master: Master): boolean =>
  master.roleReported === 'master' &&
  !master.sdown &&
  !master.odown &&
  now - master.infoAt < Number(sentinel.periods.info) * 2;

const isUpFor = ({ sdownSince }: Instance, ms: number, now: number): boolean =>
  sdownSince === 0 || now - sdownSince > ms;
