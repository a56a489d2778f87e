// Hello messages: which sentinels watch a group, and which configuration of the group is the newest.
// Source: SPEC Q4; sentinelSendHello, sentinelProcessHelloMessage, sentinelForceHelloUpdateForMaster.
import type { Address, NoteNumber } from '../kernel/process.ts';
import { announced, leadsTo, placeOrNowhere, samePlace } from './addresses.ts';
import { currentAddress } from './currentMaster.ts';
import { flushConf } from './conf.ts';
import { addressText, describe, nameOf, tell, tellOf } from './events.ts';
import { addPeer, changeMaster, forgetPeer, masterOf } from './instances.ts';
import { atoi, strtoull } from './numbers.ts';
import type { Long } from './numbers.ts';
import { HELLO_CHANNEL, closeWires, sendTo, shareLink } from './links.ts';
import { linkOf } from './linkState.ts';
import type { AnyInstance, Master, Peer } from './state.ts';
import type { Turn } from './turn.ts';

const LONGEST = 1069;

/** Q4. Sends this sentinel's address, id and epoch, and what it considers the master of that group. */
export function sendHello(turn: Turn, instance: AnyInstance): void {
  const { sentinel, out } = turn;
  if (linkOf(sentinel, instance).disconnected) return;
  const master = masterOf(sentinel, instance);
  const own = out.address('client');
  const ip = sentinel.announceIp ?? own.ip;
  const port = sentinel.announcePort || own.port;
  const { ip: masterIp, port: masterPort } = announced(sentinel, currentAddress(master));
  const us = `${ip},${port},${sentinel.myId},${sentinel.currentEpoch}`;
  const hello = `${us},${master.name},${masterIp},${masterPort},${master.configEpoch}`.slice(0, LONGEST);
  sendTo(turn, instance, ['PUBLISH', HELLO_CHANNEL, hello], { what: 'hello', cause: master.configNote });
}

/** Q4. Makes hellos to all instances of the group due at the next tick. */
export function forceHello(turn: Turn, master: Master): void {
  const early = Number(turn.sentinel.periods.publish) + 1;
  for (const instance of [master, ...master.sentinels.values(), ...master.replicas.values()])
    if (instance.helloAt >= early) instance.helloAt -= early;
}

interface Hello {
  readonly from: Address;
  readonly runId: string;
  readonly currentEpoch: Long;
  readonly master: Address;
  readonly configEpoch: Long;
  readonly cause: NoteNumber;
}

/** Q4. Reads a hello, unless it is about a group that this sentinel does not watch. */
export function onHello(turn: Turn, text: string, cause: NoteNumber): void {
  const [
    ip = '',
    port = '',
    runId = '',
    currentEpoch = '',
    name = '',
    masterIp = '',
    masterPort = '',
    configEpoch,
    ...more
  ] = text.split(',');
  const master = turn.sentinel.masters.get(name);
  if (configEpoch === undefined || more.length > 0 || master === undefined) return;
  const hello: Hello = {
    from: { ip, port: atoi(port) },
    runId,
    currentEpoch: strtoull(currentEpoch),
    master: { ip: masterIp, port: atoi(masterPort) },
    configEpoch: strtoull(configEpoch),
    cause,
  };
  const peer = knownPeer(turn, master, hello) ?? meet(turn, master, hello);
  followEpoch(turn, master, hello.currentEpoch, cause);
  if (peer === null) return;
  if (master.configEpoch < hello.configEpoch) adopt(turn, master, peer, hello);
  peer.heardHelloAt = turn.now;
}

function knownPeer(turn: Turn, { sentinels }: Master, { from, runId }: Hello): Peer | null {
  const peer = sentinels.get(runId);
  const place = placeOrNowhere(turn, from);
  return peer !== undefined && place !== null && samePlace(peer.address, place) ? peer : null;
}

/**
 * Q4. Adds a sentinel that is new, or at a new address. If another sentinel had that address, it is
 * forgotten.
 */
function meet(turn: Turn, master: Master, { from, runId, cause }: Hello): Peer | null {
  const { sentinel, out } = turn;
  const moved = master.sentinels.get(runId);
  if (moved !== undefined) {
    forgetPeer(turn, master, moved);
    const about = out.peerName(from);
    const more = ` ip ${from.ip} port ${from.port} for ${runId}`;
    tellOf(turn, master, { type: '+sentinel-address-switch', about, causes: [cause] }, more);
  } else removeAt(turn, master, from);
  const peer = addPeer(turn, master, from, runId);
  if (typeof peer === 'string') return null;
  if (moved === undefined)
    tellOf(turn, peer, { type: '+sentinel', about: nameOf(turn, peer), causes: [cause] });
  shareLink(turn, peer, sentinel.masters.values());
  if (moved !== undefined) moveEverywhere(turn, peer);
  flushConf(turn.process);
  return peer;
}

/** Forgets another sentinel at this address, in all groups. */
function removeAt(turn: Turn, master: Master, from: Address): void {
  const place = placeOrNowhere(turn, from);
  const other = [...master.sentinels.values()].find(
    ({ address }) => place !== null && samePlace(address, place),
  );
  if (other === undefined) return;
  tellOf(turn, other, { type: '+sentinel-invalid-addr', about: nameOf(turn, other) });
  for (const group of turn.sentinel.masters.values()) {
    const same = group.sentinels.get(other.name);
    if (same !== undefined) forgetPeer(turn, group, same);
  }
}

/** Gives the same sentinel its new address in the other groups. */
function moveEverywhere(turn: Turn, peer: Peer): void {
  let others = 0;
  for (const group of turn.sentinel.masters.values()) {
    const same = group.sentinels.get(peer.name);
    if (same === undefined) continue;
    closeWires(turn, linkOf(turn.sentinel, same));
    if (same === peer) continue;
    same.address = peer.address;
    others += 1;
  }
  const about = nameOf(turn, peer);
  if (others > 0)
    tellOf(
      turn,
      peer,
      { type: '+sentinel-address-update', about },
      ` ${others} additional matching instances`,
    );
}

/** Q4, Q7. Takes over a higher epoch. */
export function followEpoch(turn: Turn, master: Master, epoch: Long, cause: NoteNumber): void {
  const { sentinel } = turn;
  if (epoch <= sentinel.currentEpoch) return;
  sentinel.currentEpoch = epoch;
  flushConf(turn.process);
  const causes = [cause, master.failoverNote];
  tell(turn, { type: '+new-epoch', epoch: Number(epoch), causes }, String(epoch));
}

/**
 * Q4. Adopts a hello's configuration, which has a higher config epoch. That wins, whichever sentinel sends
 * it.
 */
function adopt(turn: Turn, master: Master, peer: Peer, { master: newer, configEpoch, cause }: Hello): void {
  master.configEpoch = configEpoch;
  if (leadsTo(turn, newer, master.address)) return;
  const causes = [cause];
  const update = tell(
    turn,
    { type: '+config-update-from', about: nameOf(turn, peer), epoch: Number(configEpoch), causes },
    describe(turn.sentinel, peer),
  );
  master.configNote = switchTo(turn, master, newer, update);
  changeMaster(turn, master, newer);
}

/** Publishes +switch-master, the only event that clients subscribe to. */
export function switchTo(turn: Turn, master: Master, newer: Address, cause: NoteNumber): NoteNumber {
  const { out, sentinel } = turn;
  const before = announced(sentinel, master.address);
  const payload = `${master.name} ${addressText(before)} ${addressText(newer)}`;
  const from = nameOf(turn, master);
  const to = out.peerName(newer);
  return tell(turn, { type: '+switch-master', from, to, causes: [cause] }, payload);
}
