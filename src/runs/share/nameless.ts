// A run without the names and addresses of somebody's own servers: n1, n2 … at 10.0.0.1, 10.0.0.2 … take their place, also in what
// was typed. Boundary: a world that does not list its servers stays as it is.
import { isSentinelName } from '../../engine/names';
import { isRefusal } from './refusal';
import { printRun, readRun } from './run';
import type { SharedRun } from './run';

export function nameless(run: SharedRun): SharedRun {
  const { servers } = run.config;
  if (servers.length === 0) return run;
  const hosts = [...new Set(servers.map(({ ip }) => ip))];
  const zones = [...new Set(servers.flatMap(({ zone }) => zone ?? []))];
  const others = new Map<string, string>([
    ...servers.flatMap(({ name }, i) => (isSentinelName(name) ? [] : [[name, `n${i + 1}`] as const])),
    ...hosts.map((ip, i) => [ip, `10.${i >> 16}.${(i >> 8) & 255}.${(i & 255) + 1}`] as const),
    ...zones.flatMap((zone, i) => [
      [`zone=${zone}`, `zone=z${i + 1}`] as const,
      [`zone-${zone}`, `z${i + 1}`] as const,
    ]),
  ]);
  const { beside, ...own } = run;
  const text = replaced(JSON.stringify(printRun(own)), others);
  const read = readRun(JSON.parse(text));
  if (isRefusal(read)) throw new Error(`a run without names cannot be read: ${read.why}`);
  // The hash counts names and addresses, so it would not fit any more.
  return { ...read, hash: null, ...(beside && { beside: nameless(beside) }) };
}

/** Whole words only, the longest first, each once. Host names that the servers announce go as well. */
function replaced(text: string, others: ReadonlyMap<string, string>): string {
  const escaped = [...others.keys()]
    .toSorted((a, b) => b.length - a.length)
    .map((word) => word.replace(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`));
  return text
    .replace(/ cluster-announce-(?:ip|hostname)=[^\s"]*/g, '')
    .replace(
      new RegExp(String.raw`(?<![\w.-])(?:${escaped.join('|')})(?![\w-])`, 'g'),
      (word) => others.get(word) ?? word,
    );
}
