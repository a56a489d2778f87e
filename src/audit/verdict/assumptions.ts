// What the pasted texts leave open, the value that is used instead, and the command that would tell.
// Boundary: types, and the list that grows while a model is built. The words are in audit/texts.
import { parseRelease } from '../../engine/versions';
import type { Version } from '../../engine/versions';
import type { Topology } from '../read';
import type { VersionSign } from '../read/topology';
import type { CommandStep } from './step';

/** A person's own values, by the key of an assumption. `host:NAME` and `zone:NAME` place one server; '' means unknown. */
export type Answers = Readonly<Record<string, string>>;

/** Each of these has a list of names as its value, with commas between them. */
export type ServersKey =
  /** Flagged `fail?`, `s_down` or `disconnected` by the one server that was asked. The listed ones are dead. */
  | 'suspected'
  /** No text shows them as down, but it may be too old or have no flag for that. The listed ones are dead. */
  | 'down'
  /** Replicas that have not replaced their dead master, or have just lost their link. The listed ones never will: their data is too old. */
  | 'stuck'
  /** Replicas whose link is down or unknown. The listed ones are not in sync with their master. */
  | 'unsynced'
  /** Sentinels whose hello messages have stopped. The listed ones no longer watch this master. */
  | 'not-watching'
  /** Running sentinels that may be newer than the dead ones, or have been reset. The listed ones do not count the dead. */
  | 'not-counting'
  /** The format has no `nofailover` flag or priority. The listed ones may not be promoted. */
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
  | ServersKey
  | SettingKey
  /** Whether a server that restarts has its data: yes or no. */
  | 'persistence'
  /** How many there are, where no text lists them all. */
  | 'replicas'
  | 'sentinels'
  /** Of trials: requests a second, half of them writes; how far replicas are behind; how long a restart takes. */
  | 'rate'
  | 'lag-ms'
  | 'restart-ms'
  /** `names` have no known host, so each address counts as one. */
  | 'hosts'
  /** `names` have no known zone. The value is the pattern that finds zones in names and addresses. */
  | 'zones'
  /** `names` printed no settings, and get those of the others. */
  | 'same-settings'
  /** The sentinels differ in quorum or down-after-milliseconds, and one whose own is unknown has the highest. */
  | 'same-sentinels'
  /** The format leaves out servers that are down. There are no others, and the slots and masters of `names` are inferred. */
  | 'unlisted'
  /** `names` have refused a connection, and are replicas that the sentinels count and no text lists. */
  | 'refused'
  /** What is missing or damaged in the text changes nothing. The value is the kind of symptom that shows the gap, or `damaged`. */
  | 'complete'
  /** The value lists settings that the model does not use, and that can stop service or a failover. They do not. */
  | 'harmless'
  /** nodes.conf is as the cluster is now. A replica that moves to another master does not save it at once. */
  | 'saved'
  /** Outputs that were pasted before the latest text still hold. The value names them. */
  | 'earlier'
  /** Pods that have got new addresses since their table was pasted are still on the same nodes. */
  | 'moved-pods'
  /** The value is a dead master that only the model has. It stands in for the lost target of a move: `names`, if a text lists it. */
  | 'stand-in'
  /** No slot is being moved, other than those in the text. */
  | 'open-slots'
  /** The format has no config epochs, or equal ones, so they are numbered. */
  | 'epochs'
  /** The version of `names`, or of all servers, where no text gives their release. */
  | 'version'
  /** The same of masters with an older replica that is empty and has no link, as after a copy that it could not read. */
  | 'master-version'
  /** The value lists releases that are not simulated. They follow the nearest `rules`. */
  | 'release';

/** How a person can change the value. `servers`: any of `names`. `none`: only by pasting more. */
export type AnswerInput =
  | { readonly type: 'servers' | 'yesNo' | 'version' | 'pattern' | 'none' }
  | { readonly type: 'number'; readonly min: number; readonly max: number };

export interface Assumption {
  readonly key: AssumptionKey;
  readonly value: string;
  readonly input: AnswerInput;
  /** The servers that it is about; empty if it is about all. */
  readonly names: readonly string[];
  /** The value is a person's own. */
  readonly isAnswered: boolean;
  /** The text shows that something is wrong here, or leaves out servers, and no usual value stands in for the facts. */
  readonly isGuess: boolean;
  /** The output that was asked for is there, and does not tell. */
  readonly isUntold?: true;
  /** Of `version`: what speaks for the value, if anything does. */
  readonly by?: VersionSign['by'] | 'others' | 'someOthers';
  /** Of `version`: the running ones among `names` that copy a master or are copied. Their versions may differ unseen. */
  readonly unasked?: readonly string[];
  /** Those of `names` about which the text leaves no doubt. */
  readonly shown?: readonly string[];
  /** Of `release`: for each one in the value. */
  readonly rules?: readonly Version[];
  /** Other likely values. If one of them changes the verdict, the gap decides it. */
  readonly alternatives: readonly string[];
  /** The command whose output fills the gap. `on` is null for any server, or for a shell. */
  readonly ask: CommandStep | null;
}

/** An answer that is not valid, or that no assumption has the key of. */
export interface WrongAnswer {
  readonly key: string;
  readonly value: string;
  readonly input: AnswerInput | null;
}

type Gap = Pick<Assumption, 'key' | 'value'> & Partial<Omit<Assumption, 'isAnswered'>>;

export interface Assumptions {
  /** Lists a gap, and returns the value to use. */
  assume(gap: Gap): string;
  /** The same for a choice among servers. Without any to choose from, there is no gap. */
  assumeServers(
    gap: Gap & { readonly key: ServersKey; readonly names: readonly string[] },
  ): readonly string[];
  readonly all: readonly Assumption[];
  readonly wrong: readonly WrongAnswer[];
}

export const namesIn = (value: string): readonly string[] => value.split(',').filter((name) => name !== '');

export function collectAssumptions(answers: Answers): Assumptions {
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
      return namesIn(assume({ input: { type: 'servers' }, alternatives, ...gap }));
    },
  };
}

function accepts({ input, names }: Assumption, value: string): boolean {
  switch (input.type) {
    case 'servers': {
      const known = new Set(names);
      return namesIn(value).every((name) => known.has(name));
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

/** Nobody can tell anything about a server that only the model has. */
export const withoutStandIn = (all: readonly Assumption[], standIn?: string): readonly Assumption[] =>
  all.flatMap((one) => {
    const names = one.names.filter((name) => name !== standIn);
    if (names.length === one.names.length) return one;
    const ask = one.ask && one.ask.on === standIn ? { ...one.ask, on: names[0] ?? null } : one.ask;
    return names.length > 0 ? { ...one, names, ask } : [];
  });

export const command = (line: string, on: string | null = null): CommandStep => ({
  on,
  argv: line.split(' '),
});

/** Slots without an owner may only seem so: the text is a saved file, leaves out dead servers, or is of a node that is joining. */
export const mayHaveOwners = (model: {
  readonly assumptions: readonly Assumption[];
  readonly topology: Topology;
}): boolean =>
  model.topology.servers.some(({ state }) => state === 'handshake') ||
  model.assumptions.some(
    ({ key, names }) => key === 'saved' || key === 'complete' || (key === 'unlisted' && names.length > 0),
  );
