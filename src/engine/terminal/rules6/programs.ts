// The programs that the shell of rules 5 and 6 lacked, or in which it answered differently. Source: SPEC T19 (ours).
// Boundary: only for lines of stored runs, so what they do never changes.
import { print } from '../programs/call';
import type { Call, Program } from '../programs/call';
import { SEND_COMMANDS, helpText, notFound } from '../programs/help';
import { headOrTail } from '../programs/tail';

export const helpOfRules6 = (call: Call): string => helpText(call).replaceAll(/^(?:Filters|Load) .*\n/gm, '');

const forColumns: Program = (call) => notFound(call, "Use awk -F: '{print $2}' or sed 's/OLD/NEW/g'.");
const forLoad: Program = (call) => notFound(call, SEND_COMMANDS);
const byLines: Program = (call) => headOrTail(call, 'n:');

const programs: ReadonlyMap<string, Program> = new Map<string, Program>([
  ['redis-benchmark', forLoad],
  ['valkey-benchmark', forLoad],
  ['printf', (call) => notFound(call, 'Use echo -e or cat <<EOF, with > FILE.')],
  ['cut', forColumns],
  ['tr', forColumns],
  ['head', byLines],
  ['tail', byLines],
  ['help', (call) => print(call, helpOfRules6(call))],
]);

/** Returns a program as rules 5 and 6 had it, or undefined if today's shell does the same. */
export const programOfRules6 = (name: string): Program | undefined => programs.get(name);
