// The client that the machines of a deployment have. Boundary: rules write their commands for redis-cli, and `stepWithCli` renames it.
import type { Config } from '../../engine';
import { traitsOf, versions } from '../../engine/versions';
import type { Topology } from '../read';
import type { Cli, CommandStep } from './step';
import { releaseIn } from './releases';

export const usualCli: Cli = 'redis-cli';

/** Valkey 7.2 gets the rules of Redis, so the product in the text decides, unless the servers differ in it. */
export function cliOf({ config, topology }: { readonly config: Config; readonly topology: Topology }): Cli {
  const told = topology.servers.flatMap(({ version }) => releaseIn(version) ?? []);
  const releases = told.length > 0 ? told : [releaseIn(topology.versionSign?.release ?? null)];
  const named = versions
    .map((version) => traitsOf({ version }))
    .find(({ product }) => releases.every((release) => release?.product === product));
  return `${(named ?? traitsOf(config)).programPrefix}-cli`;
}

export const stepWithCli = (step: CommandStep, cli: Cli): CommandStep =>
  step.argv[0] === 'redis-cli' ? { ...step, argv: [cli, ...step.argv.slice(1)] } : step;
