// Collects the assumptions of a model. Each is a gap in the pasted output, with the value that is used
// instead and the command that would fill it.
// Boundary: has the types, and the list that grows while a model is built. The texts are in audit/texts.
import { parseRelease } from '../../engine/versions';
import type { Version } from '../../engine/versions';
import type { Topology } from '../read';
import type { VersionSign } from '../read/topology';
import type { CommandStep } from './commandStep';

/**
 * The user's own values for assumptions, by key. `host:NAME` and `zone:NAME` place one server, and '' means
 * unknown.
 */
export type Answers = Readonly<Record<string, string>>;

/** The keys of the assumptions whose value is a comma-separated list of servers. */
export type ServerListKey =
  /**
   * Servers flagged `fail?`, `s_down` or `disconnected` by the one server that was asked. The listed ones are
   * dead.
   */
  | 'suspected'
  /**
   * Servers not shown as down, though the output may be too old or have no flag for that. The listed ones are
   * dead.
   */
  | 'down'
  /** Replicas that have not replaced their dead master, or have just lost their link. The listed ones never will: their data is too old. */
  | 'stuck'
  /** Replicas whose link is down or unknown. The listed ones are not in sync with their master. */
  | 'unsynced'
  /** Sentinels whose hello messages have stopped. The listed ones no longer watch this master. */
  | 'not-watching'
  /** Running sentinels that may be newer than the dead ones, or have been reset. The listed ones do not count the dead. */
  | 'not-counting'
  /**
   * Replicas for which the output has no `nofailover` flag or priority. The listed ones may not be promoted.
   */
  | 'no-failover';

export type SettingKey =
  | 'cluster-node-timeout'
  | 'cluster-require-full-coverage'
  | 'cluster-replica-validity-factor'
  | 'cluster-allow-replica-migration'
  | 'min-replicas-to-write'
  | 'stop-writes-on-bgsave-error'
  | 'quorum'
  | 'down-after-milliseconds'
  | 'failover-timeout';

export type AssumptionKey =
  | ServerListKey
  | SettingKey
  /** Whether a server that restarts has its data: yes or no. */
  | 'persistence'
  /** The number of replicas or sentinels, if no output lists them all. */
  | 'replicas'
  | 'sentinels'
  /**
   * The load in trials: requests a second (half of them writes), replica lag, and the duration of a restart.
   */
  | 'rate'
  | 'lag-ms'
  | 'restart-ms'
  /** `names` have no known host, so each address counts as one. */
  | 'hosts'
  /** `names` have no known zone. The value is the pattern that finds zones in names and addresses. */
  | 'zones'
  /** `names` printed no settings, and get those of the others. */
  | 'same-settings'
  /**
   * The sentinels differ in quorum or down-after-milliseconds, and one whose own value is unknown has the
   * highest.
   */
  | 'same-sentinels'
  /**
   * The output's format leaves out servers that are down. It is assumed that there are no others, and the
   * slots and masters of `names` are inferred.
   */
  | 'unlisted'
  /**
   * `names` have refused a connection. They are assumed to be the replicas that the sentinels count but no
   * output lists.
   */
  | 'refused'
  /**
   * Missing or damaged lines of the output change nothing. The value is the kind of symptom that shows the
   * gap, or `damaged`.
   */
  | 'complete'
  /**
   * The settings that the value lists do no harm. The model does not use them, but they could stop the
   * service or a failover.
   */
  | 'harmless'
  /** nodes.conf is up to date. A replica that moves to another master does not save it at once. */
  | 'saved'
  /** Outputs that were pasted before the latest one still hold. The value names them. */
  | 'earlier'
  /** Pods that have got new addresses since their table was pasted are still on the same nodes. */
  | 'moved-pods'
  /**
   * The value is a dead master that exists only in the model. It replaces the lost target of a move, which is
   * in `names` if an output lists it.
   */
  | 'stand-in'
  /** No slot is being moved, other than those in the output. */
  | 'open-slots'
  /** The output has no config epochs, or equal ones, so the model numbers them. */
  | 'epochs'
  /** The version of `names`, or of all servers, if no output gives their release. */
  | 'version'
  /**
   * The version of masters with an older replica that is empty and has no link, as after a copy that it could
   * not read.
   */
  | 'master-version'
  /** The value lists releases that are not simulated. They follow the nearest `rules`. */
  | 'release';

/**
 * The kind of input with which the user can change an assumed value. `servers` is a choice among `names`.
 * With `none`, only pasting more output changes it.
 */
export type AnswerInput =
  | { readonly type: 'servers' | 'yesNo' | 'version' | 'pattern' | 'none' }
  | { readonly type: 'number'; readonly min: number; readonly max: number };

/** A value that the model uses because the pasted output does not give it. */
export interface Assumption {
  readonly key: AssumptionKey;
  readonly value: string;
  readonly input: AnswerInput;
  /** The servers that the assumption is about. It is empty if it is about all. */
  readonly names: readonly string[];
  /** Whether the value is the user's own answer. */
  readonly isAnswered: boolean;
  /**
   * Whether the value is a guess: the output shows trouble here or leaves out servers, and no default can
   * replace the facts.
   */
  readonly isGuess: boolean;
  /** Set if the output that would be requested is already there, and does not fill the gap. */
  readonly isUntold?: true;
  /** The evidence for an assumed `version`, if there is any. */
  readonly by?: VersionSign['by'] | 'others' | 'someOthers';
  /**
   * The running servers among `names` that replicate or have replicas, for an assumed `version`. Their
   * versions may differ unnoticed.
   */
  readonly unasked?: readonly string[];
  /** Those of `names` about which the output leaves no doubt. */
  readonly shown?: readonly string[];
  /** The simulated version that is used for each release in the value of `release`. */
  readonly rules?: readonly Version[];
  /** Other likely values. If one of them changes the verdict, the assumption counts as deciding. */
  readonly alternatives: readonly string[];
  /** The command whose output fills the gap. `on` is null for any server, or for a shell. */
  readonly ask: CommandStep | null;
}

/** A user's answer that was not used, because its value is invalid or no assumption has its key. */
export interface WrongAnswer {
  readonly key: string;
  readonly value: string;
  readonly input: AnswerInput | null;
}

type Gap = Pick<Assumption, 'key' | 'value'> & Partial<Omit<Assumption, 'isAnswered'>>;

export interface AssumptionCollector {
  /**
   * Records a gap, and returns the value to use: the user's answer if it is valid, or else the assumed value.
   */
  assume(gap: Gap): string;
  /**
   * Records a gap whose value is a choice among servers, and returns the chosen ones. Without any to choose
   * from, it records nothing.
   */
  assumeServers(
    gap: Gap & { readonly key: ServerListKey; readonly names: readonly string[] },
  ): readonly string[];
  readonly all: readonly Assumption[];
  readonly wrong: readonly WrongAnswer[];
}

export const splitNames = (value: string): readonly string[] =>
  value.split(',').filter((name) => name !== '');

export function collectAssumptions(answers: Answers): AssumptionCollector {
  const all: Assumption[] = [];
  const wrong: WrongAnswer[] = [];
  function assume(gap: Gap): string {
    const usual: Assumption = {
      input: { type: 'none' },
      names: [],
      isGuess: false,
      alternatives: [],
      ask: null,
      ...gap,
      isAnswered: false,
    };
    const value = answers[gap.key];
    const isAnswered = value !== undefined && accepts(usual, value);
    if (value !== undefined && !isAnswered) wrong.push({ key: gap.key, value, input: usual.input });
    all.push(isAnswered ? { ...usual, value, isAnswered } : usual);
    return isAnswered ? value : gap.value;
  }
  return {
    all,
    wrong,
    assume,
    assumeServers(gap) {
      if (gap.names.length === 0) return [];
      const alternatives = [gap.value === '' ? gap.names.join() : ''];
      return splitNames(assume({ input: { type: 'servers' }, alternatives, ...gap }));
    },
  };
}

function accepts({ input, names }: Assumption, value: string): boolean {
  switch (input.type) {
    case 'servers': {
      const known = new Set(names);
      return splitNames(value).every((name) => known.has(name));
    }
    case 'yesNo':
      return value === 'yes' || value === 'no';
    case 'number':
      return /^\d{1,15}$/.test(value) && Number(value) >= input.min && Number(value) <= input.max;
    case 'version':
      return parseRelease(value) !== null;
    case 'pattern':
      return true;
    case 'none':
      return false;
  }
}

/**
 * Removes the model's stand-in server from the assumptions. It exists only in the model, so the user cannot
 * answer anything about it.
 */
export const withoutStandIn = (all: readonly Assumption[], standIn?: string): readonly Assumption[] =>
  all.flatMap((one) => {
    const names = one.names.filter((name) => name !== standIn);
    if (names.length === one.names.length) return one;
    const ask = one.ask && one.ask.on === standIn ? { ...one.ask, on: names[0] ?? null } : one.ask;
    return names.length > 0 ? { ...one, names, ask } : [];
  });

/** Returns a command step for a command line, to be run on the server `on`. */
export const commandStep = (line: string, on: string | null = null): CommandStep => ({
  on,
  argv: line.split(' '),
});

/**
 * Whether slots that seem unowned may have owners after all: the output is a saved file, is incomplete,
 * leaves out dead servers, or comes from a node that is joining.
 */
export const mayHaveOwners = (model: {
  readonly assumptions: readonly Assumption[];
  readonly topology: Topology;
}): boolean =>
  model.topology.servers.some(({ state }) => state === 'handshake') ||
  model.assumptions.some(
    ({ key, names }) => key === 'saved' || key === 'complete' || (key === 'unlisted' && names.length > 0),
  );
