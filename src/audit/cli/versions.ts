// How a person gets the version of every server. Boundary: lines for a shell; Hashslot connects only to the address that it is given.
import type { Assumption, Model } from '../verdict/index.ts';
import { cliOf } from '../verdict/cli.ts';

export const VERSIONS_FILE = 'versions.txt';

export const unaskedOf = ({ unasked = [], isAnswered }: Assumption): readonly string[] =>
  isAnswered ? [] : unasked;

/** Whether a host name is safe to paste into a shell. It comes from a server's reply. */
const isPlain = (host: string): boolean => /^[\w:][\w.:-]*$/.test(host);

/**
 * Returns shell commands that collect the versions of the `unasked` servers. Empty if the texts lack the
 * addresses.
 */
export function versionCommands(model: Model, unasked: readonly string[]): readonly string[] {
  if (unasked.length === 0) return [];
  const cli = cliOf(model);
  const running = model.topology.servers
    .map(({ name, ip, hostname, port, state }) => ({ name, host: ip || (hostname ?? ''), port, state }))
    .filter(({ host, port, state }) => state === 'ok' && port !== 0 && isPlain(host));
  if (model.config.deployment === 'cluster') {
    const door = running.find(({ name }) => !unasked.includes(name)) ?? running[0];
    return door ? [`${cli} --cluster call ${door.host}:${door.port} INFO server > ${VERSIONS_FILE}`] : [];
  }
  return running
    .filter(({ name }) => unasked.includes(name))
    .map(({ host, port }) => {
      const title = `=== ${host.includes(':') ? `[${host}]` : host}:${port} ===`;
      return `(echo '${title}'; ${cli} -h ${host} -p ${port} INFO server) >> ${VERSIONS_FILE}`;
    });
}
