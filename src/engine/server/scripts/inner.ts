// One command of a script: found, checked, carried out. Source: SPEC J4, J6; scriptCall.
// Boundary: `run` is that of commands/execute.ts, so the command is counted and seen like any other.
import type { Duration } from '../../kernel/time';
import { Halt } from '../../lua';
import { countRefusal } from '../clients/statistics';
import { adopt, createCall } from '../commands/call';
import { findCommand, hasFlag, isReply } from '../commands/lookup';
import type { Found } from '../commands/lookup';
import type { Call } from '../commands/table';
import { NULL } from '../reply';
import type { Reply } from '../reply';
import type { ServerProcess, ServerState } from '../state';
import { UNKNOWN_IN_SCRIPT, refuseInScript } from './checks';
import type { Setting } from './checks';
import type { Running } from './running';

type Run<P extends ServerProcess> = (call: Call<P>, found: Found<P>) => Reply | null;

export const commandsOfScripts =
  <P extends ServerProcess>(setting: Setting<P>, run: Run<P>): Call<P>['inScript'] =>
  (outer, running, argv) => {
    const { process, out } = outer;
    const { server } = process;
    const found = findCommand(setting.deployment, server, argv);
    if (isReply(found)) return reject(server, null, UNKNOWN_IN_SCRIPT);
    const call = createCall({ ...outer, argv, client: running.client, script: running, denyBlocking: true });
    const refused = refuseInScript({ call, found, running, setting });
    if (refused) return reject(server, found.name, refused);
    if (!running.toFile && server.persistence.aof.state !== 'off' && hasFlag(found, 'write'))
      throw new Halt(
        'left out',
        'a write that redis.set_repl keeps from the append-only file is not simulated',
      );
    const { expiredKeys, propagating } = server;
    const earlier = propagating.length;
    const began = out.spend(0 as Duration);
    const reply = run(call, found);
    outer.timeInside += out.spend(0 as Duration) - began;
    if (!running.toReplicas) withhold(server, earlier + server.expiredKeys - expiredKeys, running);
    adopt(outer, call);
    return reply ?? NULL;
  };

/** J6. Keeps the latest changes from the replicas. The deletions of expired keys come before them, and are still sent. */
function withhold({ propagating }: ServerState, from: number, { toFile }: Running): void {
  for (const change of propagating.splice(from))
    if (toFile && !change.only) propagating.push({ ...change, only: 'file' });
}

/** The script has not failed by this. */
function reject({ statistics }: ServerState, name: string | null, reply: Reply): Reply {
  countRefusal(statistics, name, reply);
  statistics.errorsBefore = statistics.errorReplies;
  return reply;
}
