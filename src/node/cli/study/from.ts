// `--from nodes.txt --lose cache-0`: the transcripts in which a reported deployment has that loss.
// Boundary: a model in, blocks out. audit/verdict/scenarios.ts says what happens when, as for the page.
import {
  crashScenario,
  faults,
  partitionMsOf,
  partitionScenarios,
  rollingRestartScenario,
} from '../../../audit/verdict/index.ts';
import type { Audit, Model, TrialScenario } from '../../../audit/verdict/index.ts';
import type { Config } from '../../../engine/config.ts';
import { isDefaultDirective, versionsWith } from '../../../engine/directives.ts';
import { isVersion } from '../../../engine/versions/index.ts';
import { isMistake, parseTranscript } from '../../../runs/transcript/index.ts';
import { printScenario } from '../../../audit/trials/printScenario.ts';
import { UsageError } from '../options.ts';
import { choiceFrom, lostIn } from '../../../audit/cli/reported/lost.ts';
import type { Block } from './plan.ts';
import { blocksOf } from './vary.ts';

const kinds = [...faults, 'rolling-restart', 'rolling-failover'] as const;
export type FaultKind = (typeof kinds)[number];

export function parseFault(text = 'crash'): FaultKind {
  const fault = kinds.find((kind) => kind === text);
  if (fault) return fault;
  throw new UsageError(`--fault takes ${kinds.join(', ')}; not ${text || 'nothing'}`);
}

/** The names of the processes that `--lose` means. */
export function chooseLost(
  { model, now }: Audit,
  fault: FaultKind,
  lose: readonly string[],
): readonly string[] {
  if (fault.startsWith('rolling')) {
    if (lose.length > 0)
      throw new UsageError(`--fault ${fault} restarts every server, so it takes no --lose`);
    return [];
  }
  if (lose.length === 0 && (now.rule === 'served' || fault === 'partition'))
    throw choiceFrom(
      model,
      `say with --lose which servers ${fault === 'partition' ? 'are cut off' : 'fail'}`,
    );
  return lostIn(model, lose);
}

export interface Trial {
  readonly fault: FaultKind;
  readonly lost: readonly string[];
  readonly vary: readonly string[];
}

/**
 * Drops directives at their default that a varied version does not have. CONFIG GET lists them, and they
 * would keep that version from starting.
 */
function withoutOwnDefaults(config: Config, vary: readonly string[]): Config {
  const varied = vary.flatMap((text) => /^version=(.+)/.exec(text)?.[1]?.split(',') ?? []).filter(isVersion);
  const isNeeded = ([name, value]: readonly [string, string]): boolean =>
    !isDefaultDirective(name, value) || varied.every((version) => versionsWith(name).includes(version));
  const needed = (lines: Config['parameters']) => Object.fromEntries(Object.entries(lines).filter(isNeeded));
  const servers = config.servers.map((server) => ({ ...server, parameters: needed(server.parameters) }));
  return varied.length === 0 ? config : { ...config, servers, parameters: needed(config.parameters) };
}

/**
 * Returns the transcripts of a trial. Each value of --vary gets its own, because the length of a run depends
 * on the settings.
 */
export function blocksFrom(name: string, given: Model, { fault, lost, vary }: Trial): readonly Block[] {
  const world = printScenario({
    config: { ...withoutOwnDefaults(given.config, vary), rate: given.rate },
    lines: [],
    canLoseWrites: false,
  });
  return blocksOf(name, world, vary).flatMap(({ setting, transcript }) => {
    const script = parseTranscript(transcript);
    const config = vary.length === 0 || isMistake(script) ? null : script.world.config;
    const model = config ? { ...given, config, rate: config.rate } : given;
    return scenariosOf(model, fault, lost).map(([side, scenario]) => ({
      setting: `${setting} ${side}`.trim(),
      transcript: printScenario(scenario),
      load: scenario.canLoseWrites ? loadOf(model, fault) : null,
    }));
  });
}

function scenariosOf(
  model: Model,
  fault: FaultKind,
  lost: readonly string[],
): readonly [string, TrialScenario][] {
  if (fault === 'crash' || fault === 'power') return [['', crashScenario(model, lost, fault)]];
  if (fault === 'partition') {
    const { inside, outside } = partitionScenarios(model, lost);
    return [
      ['clients=outside', outside],
      ['clients=inside', inside],
    ];
  }
  const restart = rollingRestartScenario(model, fault === 'rolling-failover');
  if (restart) return [['', restart]];
  throw new UsageError('--fault rolling-failover: no master can hand over to a replica; try rolling-restart');
}

function loadOf({ config, rate, lagMs, restartMs }: Model, fault: FaultKind): string {
  const writes = `${Math.round(10 * rate * (1 - config.reads)) / 10} writes a second`;
  if (fault === 'crash') return writes;
  if (fault === 'power') return `${writes}, replicas ${lagMs} ms behind`;
  if (fault === 'partition') return `${writes}, a partition of ${partitionMsOf(config) / 1000} s`;
  return `${writes}, each server away for ${restartMs / 1000} s`;
}
