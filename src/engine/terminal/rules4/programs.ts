// The programs that the shell of rules 4 lacked, or in which it answered differently. Source: SPEC T19 (ours).
// Boundary: only for lines of stored runs, so what they do never changes. They also lack what rules 6 lack.
import { systemOf } from '../../machine/system';
import { commandForServer } from '../hints';
import { print, readOptions } from '../programs/call';
import type { Call, Program } from '../programs/call';
import { CONTAINERS, notFound } from '../programs/help';
import { set } from '../programs/scripts';
import { headOrTail } from '../programs/tail';
import { helpOfRules6 } from '../rules6/programs';
import { refuse } from '../sh/limits';

const missing = 'test [ break continue shift read let expr dirname basename which command date'.split(' ');

function withoutFollowing(call: Call): ReturnType<Program> {
  if (call.name === 'tail' && call.args.some((word) => /^-\d*[fF]$/.test(word)))
    refuse('tail: -f is not supported. Run tail again to see new lines.');
  const args = call.args.map((word, i) => (i === 0 ? word.replace(/^-(\d+)$/, '-n$1') : word));
  readOptions({ ...call, args }, 'n:'); // refuses all others
  return headOrTail(call);
}

function setOnlyErrexit(call: Call): number {
  const options = call.args.join(' ');
  if (/^[-+]/.test(options) && (options.slice(1) !== 'e' || call.job.scopes.length === 0))
    refuse('set: only -e is supported, in a script. To stop at an error, join commands with &&.');
  return set(call);
}

function container(call: Call): never {
  const system = systemOf(call.out) ?? notFound(call);
  return notFound(call, `Start a server with: ${commandForServer(system)}`);
}

const programs: ReadonlyMap<string, Program> = new Map<string, Program>([
  ...missing.map((name) => [name, notFound] as const),
  ['yes', (call) => notFound(call, 'Use --cluster-yes, or echo yes.')],
  ['head', withoutFollowing],
  ['tail', withoutFollowing],
  ['set', setOnlyErrexit],
  [
    'help',
    (call) =>
      print(call, helpOfRules6(call).replaceAll(/ {2}(?:shift|yes)|^(?:Waiting|Conditions).*\n/gm, '')),
  ],
]);

/** Returns a program as rules 4 had it, or undefined if today's does the same. */
export const programOfRules4 = (name: string): Program | undefined =>
  CONTAINERS.test(name) ? container : programs.get(name);
