// Creates a run: validates the configuration, and lists what each kind of process does.
import { clusterClient, plainClient, workloadClient } from './client';
import { socketsBehaviour } from './client/sockets';
import { clusterNode } from './cluster/node';
import { outsideBehaviour } from './cluster/outside';
import { checkSeed, isConfigError, parseConfig } from './config';
import type { Config, ConfigError } from './config';
import { wrongInWorld } from './directives';
import type { Behaviours } from './kernel/watch';
import { operator } from './operator';
import { sentinel } from './sentinel';
import { begin } from './simulation';
import type { CreateOptions, Simulation } from './simulation';
import { terminal } from './terminal';
import { standaloneServer } from './world/standalone';

const behaviours: Behaviours = {
  node: clusterNode,
  server: standaloneServer,
  sentinel,
  client: clusterClient,
  plain: plainClient,
  workload: workloadClient,
  operator,
  terminal,
  sockets: socketsBehaviour,
  outside: outsideBehaviour,
};

/** A refused configuration or seed: names the field and what is allowed. */
export class ConfigRefusal extends RangeError {
  readonly error: ConfigError;
  constructor(error: ConfigError) {
    super(`${error.field}=${error.value} is not allowed: ${error.allowed}`);
    this.error = error;
  }
}

/** Creates a run. Throws ConfigRefusal when a field or the seed is out of range. */
export function create(
  input: Readonly<Record<string, unknown>> | Config,
  seed: number,
  options: CreateOptions = {},
): Simulation {
  return begin(validate(input, seed), seed, behaviours, options);
}

function validate(input: Readonly<Record<string, unknown>> | Config, seed: number): Config {
  const config = parseConfig(input as Readonly<Record<string, unknown>>);
  if (isConfigError(config)) throw new ConfigRefusal(config);
  const refusal = checkSeed(seed) ?? wrongInWorld(config);
  if (refusal) throw new ConfigRefusal(refusal);
  return config;
}
