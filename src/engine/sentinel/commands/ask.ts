// The subcommands of SENTINEL that only read groups, and the one that votes. Source: SPEC Q7, Q14; sentinelCommand.
import type { Call } from '../../server/commands/table.ts';
import { NOT_AN_INTEGER, parseLong } from '../../server/commands/integers.ts';
import { NULL_ARRAY, array, bulk, error, integer, long, simple } from '../../server/reply.ts';
import type { Reply } from '../../server/reply.ts';
import { announced, placeOrNowhere, samePlace } from '../addresses.ts';
import { currentAddress } from '../currentMaster.ts';
import { int, signed, unsigned } from '../numbers.ts';
import type { Master, Replica, SentinelProcess } from '../state.ts';
import { turnOf } from '../turn.ts';
import type { Turn } from '../turn.ts';
import { voteFor } from '../vote.ts';
import { shownInstance } from './shown.ts';

export type SentinelCall = Call<SentinelProcess>;

const NO_MASTER = error('ERR No such master with that name');

export const turnIn = ({ process, out }: SentinelCall): Turn => turnOf(process, out);

/** Runs a subcommand on the group that the third word names. If there is none, replies with the error. */
export const withMaster =
  (run: (turn: Turn, master: Master, call: SentinelCall) => Reply) =>
  (call: SentinelCall): Reply => {
    const turn = turnIn(call);
    const master = turn.sentinel.masters.get(call.argv[2] ?? '');
    return master === undefined ? NO_MASTER : run(turn, master, call);
  };

export function masters(call: SentinelCall): Reply {
  const turn = turnIn(call);
  return array([...turn.sentinel.masters.values()].map((master) => shownInstance(turn, master)));
}

export const master = withMaster(shownInstance);

/** Q14. SENTINEL REPLICAS. It leaves out replicas with replica-announced no. */
export const replicas = withMaster((turn, { replicas: all }) =>
  array(
    [...all.values()].filter(({ announced }) => announced).map((replica) => shownInstance(turn, replica)),
  ),
);

export const sentinels = withMaster((turn, { sentinels: all }) =>
  array([...all.values()].map((peer) => shownInstance(turn, peer))),
);

export function getMasterAddress(call: SentinelCall): Reply {
  const found = call.process.sentinel.masters.get(call.argv[2] ?? '');
  if (found === undefined) return NULL_ARRAY;
  const { ip, port } = announced(call.process.sentinel, currentAddress(found));
  return array([bulk(ip), bulk(String(port))]);
}

/**
 * Q6, Q7. SENTINEL IS-MASTER-DOWN-BY-ADDR: tells another sentinel whether this one holds the master down, and
 * gives its vote.
 */
export function isMasterDown(call: SentinelCall): Reply {
  const [, , ip = '', portText = '', epochText = '', candidate = ''] = call.argv;
  const port = parseLong(portText);
  const epoch = parseLong(epochText);
  if (port === null || epoch === null) return NOT_AN_INTEGER;
  const turn = turnIn(call);
  const { sentinel } = turn;
  const place = placeOrNowhere(turn, { ip, port: int(port) });
  const found = [...sentinel.masters.values()].find(
    ({ address }) => place !== null && samePlace(address, place),
  );
  const down = !sentinel.tilt && found?.sdown === true;
  if (down) call.because = found.sdownNote;
  const vote =
    found === undefined || candidate === '*'
      ? null
      : voteFor(turn, found, { epoch: unsigned(epoch), candidate, cause: call.cause });
  if (vote !== null && found !== undefined) call.because = found.voteNote;
  return array([integer(down ? 1 : 0), bulk(vote?.leader ?? '*'), long(signed(vote?.epoch ?? 0))]);
}

/** Q14. Whether enough sentinels can be reached for the quorum, and for a majority. */
export const ckquorum = withMaster((_turn, { quorum, sentinels: all }) => {
  const usable = 1 + [...all.values()].filter(({ sdown }) => !sdown).length;
  const wants = [
    ...(usable < int(quorum)
      ? ['Not enough available Sentinels to reach the specified quorum for this master']
      : []),
    ...(usable < Math.floor((all.size + 1) / 2) + 1
      ? ['Not enough available Sentinels to reach the majority and authorize a failover']
      : []),
  ];
  return wants.length === 0
    ? simple(`OK ${usable} usable Sentinels. Quorum and failover authorization can be reached`)
    : error(`NOQUORUM ${usable} usable Sentinels. ${wants.join('. ')}`);
});

export function infoCache(call: SentinelCall): Reply {
  const turn = turnIn(call);
  const named = new Set(call.argv.slice(2));
  const found = [...turn.sentinel.masters.values()].filter(({ name }) => named.has(name));
  return array(
    found.flatMap((each) => [
      bulk(each.name),
      array([each, ...each.replicas.values()].map(cached(turn, each.infoAt !== 0))),
    ]),
  );
}

/**
 * Returns a server's cached INFO with its age. Whether there is an age at all depends on the master, for its
 * replicas as well.
 */
const cached =
  ({ now }: Turn, isKnown: boolean) =>
  ({ info, infoAt }: Master | Replica): Reply =>
    array([integer(isKnown ? now - infoAt : 0), bulk(info)]);
