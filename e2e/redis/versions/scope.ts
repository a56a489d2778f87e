// What is compared on Redis 8.8 and Valkey 9.1. Data commands, HELP, MEMORY and encodings follow 7.0 in every version.
import { DEFAULT_VERSION } from '../../../src/engine';
import type { Block } from '../canon';
import { compareBlocks } from '../compare';
import type { Comparison } from '../compare';
import type { Scenario } from '../scenario';

/** The scenarios of one server that are about connections, parameters, reports and files. */
const aboutServer: ReadonlySet<string> = new Set(
  'auth config connection info matrix-connection settings shutdown standalone'.split(' '),
);

export const runsOnEveryVersion = ({ name, setting }: Scenario): boolean =>
  setting.deployment !== 'standalone' || aboutServer.has(name);

const followsRedis70 =
  /^\S+ \S+ (?:\S+ HELP\b|MEMORY\b|OBJECT ENCODING\b|DEBUG OBJECT\b|COMMAND DOCS\b|LOLWUT\b)/i;

/** Whether the reply to that line of a scenario is simulated for each version. */
export const isInScope = (line: string): boolean => !followsRedis70.test(line);

export function compareOn(
  { setting }: Scenario,
  real: readonly Block[],
  engine: readonly Block[],
): Comparison {
  const isAll = setting.version === DEFAULT_VERSION;
  return compareBlocks(isAll ? real : real.filter(({ text }) => isInScope(text)), engine);
}
