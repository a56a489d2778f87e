// Interprets sentinel.conf: the masters that it watches and, once the sentinel has rewritten it, the replicas
// and sentinels that it knows.
// Source: sentinel.conf of Redis 2.8 to 8 and Valkey. Boundary: the file does not say which servers are down.
import { unknownWatch } from '../parsers/info';
import { isDashed } from '../parsers/replyNames';
import { isHost, sighting, toCount, toPort } from '../sighting';
import type { Directive, Scanned, HostAndPort } from '../sighting';

const SENTINEL_PORT = 26_379;

/**
 * Whether the words after `sentinel` are a directive of sentinel.conf, and not a command such as `sentinel
 * masters` or `sentinel replicas shop`.
 */
export const isSentinelOption = ([option = '', ...values]: readonly string[]): boolean =>
  option === 'monitor'
    ? values.length === 4
    : values.length > 0 && (option === 'myid' || isDashed(option)) && !/^(?:get|is)-/.test(option);

const ofGroup =
  /^(?:monitor|known-(?:replica|slave|sentinel)|down-after-milliseconds|failover-timeout|parallel-syncs|config-epoch)$/;
const ofSentinel = /^(?:port|myid|announce-(?:ip|port))$/;

export function readSentinelConf(directives: readonly Directive[]): readonly Scanned[] {
  const groups = new Map<string, Directive[]>();
  const own = new Map<string, string>();
  const ignored: Scanned[] = [];
  for (const { line, name, args } of directives) {
    const [option = '', first = '', ...values] = name === 'sentinel' ? args : [name, ...args];
    if (ofGroup.test(option)) {
      const group = groups.get(first) ?? [];
      group.push({ line, name: option.replace('slave', 'replica'), args: values });
      groups.set(first, group);
    } else if (ofSentinel.test(option)) own.set(option, first);
    else ignored.push({ type: 'ignored', fact: { what: 'setting', name: option } });
  }
  const watched = [...groups].flatMap(([name, group]) => findingsOf(name, group, own));
  const options = directives.map(({ line, name, args }) =>
    name === 'sentinel' ? { line, name: args[0] ?? '', args: args.slice(1) } : { line, name, args },
  );
  const file = { type: 'sentinelFile', directives: options } as const;
  return [{ type: 'source', source: 'sentinel.conf' }, ...watched, ...ignored, file];
}

function placeIn({ args: [host = '', port] }: Directive): HostAndPort | null {
  const number = toPort(port);
  return isHost(host) && number !== null ? { host, port: number } : null;
}

function findingsOf(
  group: string,
  lines: readonly Directive[],
  own: ReadonlyMap<string, string>,
): readonly Scanned[] {
  const all = (option: string) => lines.filter(({ name }) => name === option);
  const count = (option: string, at = 0) => toCount(all(option).at(-1)?.args[at]);
  const [monitor] = all('monitor');
  const master = monitor ? placeIn(monitor) : null;
  // A file that the sentinel has not rewritten says nothing about replicas and other sentinels.
  const isRewritten = lines.some(({ name }) => name.startsWith('known-') || name === 'config-epoch');
  const watched = {
    ...unknownWatch,
    name: group,
    replicas: isRewritten ? all('known-replica').length : null,
    quorum: count('monitor', 2),
    // A rewritten file leaves out what has its default value.
    downAfterMs: count('down-after-milliseconds') ?? (monitor ? 30_000 : null),
    failoverTimeoutMs: count('failover-timeout') ?? (monitor ? 180_000 : null),
    parallelSyncs: count('parallel-syncs') ?? (monitor ? 1 : null),
  };
  const sentinels = isRewritten ? all('known-sentinel').length + 1 : null;
  const self = {
    host: own.get('announce-ip') ?? '',
    port: toPort(own.get('announce-port')) || (toPort(own.get('port')) ?? SENTINEL_PORT),
  };
  const epoch = count('config-epoch');
  const listed = lines.flatMap((directive): readonly Scanned[] => {
    const { line, name, args } = directive;
    if (name !== 'monitor' && !name.startsWith('known-')) return [];
    const place = placeIn(directive);
    if (!place) return [{ type: 'unread', line, why: 'address' }];
    if (name === 'known-sentinel')
      return [{ type: 'sentinel', line, ...place, runId: args[2] ?? null, isDown: false, group }];
    const role = name === 'monitor' ? { role: 'master' as const } : { role: 'replica' as const, master };
    return [{ type: 'server', seen: sighting(line, { ...place, ...role, group, isSaved: true }) }];
  });
  return [{ type: 'watched', watched, master, sentinels, epoch, owner: null, self }, ...listed];
}
