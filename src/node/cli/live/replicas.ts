// The replicas of a dead master are asked for their INFO, since only that shows which of them has the data.
// Boundary: addresses come from CLUSTER NODES of the dialled node. A replica that does not answer is left out.
import { UsageError } from '../options';
import { connectTo } from './connection';
import type { Connection } from './connection';
import type { Place } from './place';

const MOST_REPLICAS = 16;

export const isLoopback = (host: string): boolean => /^(?:127\.|::1$|localhost$)/.test(host);

/** None behind a tunnel or NAT, where the listed addresses may be those of other servers. */
function orphansIn(text: string, dialled: Connection) {
  const lines = text.matchAll(/^([\da-f]{40}) ([^\s@,]*):(\d+)\S* (\S+) (\S+)/gm);
  const nodes = [...lines].map(([, id, host = '', port, flags = '', master]) => {
    return { id, host, port: Number(port), flags, master };
  });
  const myself = nodes.find(({ flags }) => flags.includes('myself'));
  if (myself?.host !== dialled.ip || myself.port !== dialled.port) return [];
  const dead = new Set(nodes.filter(({ flags }) => /\b(?:fail|noaddr)\b/.test(flags)).map(({ id }) => id));
  return nodes
    .filter((one) => one !== myself && dead.has(one.master) && !dead.has(one.id))
    .filter(({ host }) => host !== '' && isLoopback(host) === isLoopback(dialled.ip))
    .slice(0, MOST_REPLICAS);
}

async function infoOf(place: Place): Promise<readonly string[]> {
  let connection: Connection | undefined;
  try {
    connection = await connectTo(place);
    const reply = await connection.ask(['INFO']);
    return reply.type === 'bulk' ? [`${connection.name}> INFO\n${reply.value ?? ''}`] : [];
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  } finally {
    connection?.close();
  }
}

/** Each reply below its prompt. */
export async function askOrphans(
  text: string,
  dialled: Connection,
  place: Place,
): Promise<readonly string[]> {
  const asked = orphansIn(text, dialled).map(({ host, port }) => infoOf({ ...place, host, port }));
  return (await Promise.all(asked)).flat();
}
