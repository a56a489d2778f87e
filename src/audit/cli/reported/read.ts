// A person's own deployment for `audit`, `study --from` and `serve --servers`: from files or a live server to its model.
// Boundary: audit/ reads the texts and builds the model; whatever prevents that is a UsageError here.
import { existsSync } from 'node:fs';
import { modelOf } from '../../verdict/index.ts';
import type { Model, ModelRefusal } from '../../verdict/index.ts';
import { readTopology } from '../../read/index.ts';
import type { NoTopology, Topology } from '../../read/index.ts';
import { yours } from '../../texts/en/panel.ts';
import type { Input } from '../../../node/cli/input.ts';
import { readLive } from '../live/live.ts';
import { connectionOptions, isAddress, placeIn } from '../live/place.ts';
import { readerOf } from '../logFiles.ts';
import { UsageError } from '../../../node/cli/options.ts';
import type { Arguments } from '../../../node/cli/options.ts';
import { warnIgnored } from '../../../node/cli/output.ts';
import { answersIn, checkAnswers } from './answers.ts';

export interface ReportedDeployment {
  /** The names of the inputs, for messages. */
  readonly name: string;
  readonly model: Model;
  /**
   * Returns the file and line for a line number of the joined texts. The line itself is never shown, since it
   * may contain a secret.
   */
  placeOf(line: number): string;
  /** The commands that a live server has refused. */
  readonly refused: readonly string[];
}

/**
 * The error for texts that were read but are not enough for a model. `place` is that of the line that the
 * refusal is about.
 */
export class NoModelError extends UsageError {
  readonly refusal: ModelRefusal;
  readonly topology: Topology;
  readonly place: string | undefined;

  constructor(name: string, refusal: ModelRefusal, topology: Topology, place: string | undefined) {
    super(`${name}: ${yours.noModel(refusal, place)}`);
    this.refusal = refusal;
    this.topology = topology;
    this.place = place;
  }
}

/** Reads a user's deployment, and builds its model. Each source is a file, `-` or the address of a server. */
export async function readReported(sources: readonly string[], args: Arguments): Promise<ReportedDeployment> {
  const answers = answersIn(args);
  const { inputs, refused } = await readInputs(sources, args);
  return { ...reportedIn(inputs, answers), refused };
}

export async function readInputs(sources: readonly string[], args: Arguments) {
  const bare = sources.find(
    (source) => /^(?:[\w.-]+|\[[\da-f:]+\]):\d{1,5}$/i.test(source) && !existsSync(source),
  );
  if (bare) throw new UsageError(`there is no file ${bare}; to ask that server, write redis://${bare}`);
  const unused = connectionOptions.find((name) => args.flags.has(name) || args.values.has(name));
  if (unused && !sources.some(isAddress))
    throw new UsageError(`--${unused} needs an address such as redis://host:6379`);
  if (sources.filter(isAddress).length > 1) throw new UsageError('give the address of one server only');
  if (sources.every(isAddress)) warnIgnored(args, ['encoding'], 'no file is read');
  const read = readerOf(sources, args.values.get('encoding'));
  const inputs: Input[] = [];
  const refused: string[] = [];
  for (const source of sources)
    if (isAddress(source)) {
      const place = placeIn(source, args);
      if (place.password === null) warnIgnored(args, ['user'], 'it needs --pass or REDISCLI_AUTH');
      if (place.tls?.insecure) warnIgnored(args, ['cacert'], '--insecure accepts any certificate');
      const printed = await readLive(place);
      inputs.push(printed);
      refused.push(...printed.refused);
    } else inputs.push(read(source));
  return { inputs, refused };
}

export function reportedIn(inputs: readonly Input[], answers: Model['answers']): ReportedDeployment {
  const name = inputs.map((input) => input.name).join(', ');
  const texts = inputs.map(({ text }) => text.replace(/\r\n?/g, '\n'));
  // A bare prompt ends a reply, so that the next file is not taken for its rest.
  const topology = readTopology(texts.join('\nredis>\n'));
  if ('why' in topology) throw new UsageError(`${name}: ${describe(topology)}`);
  const lengths = texts.map((text) => text.split('\n').length + 1);
  function placeOf(line: number, index = 0): string {
    const length = lengths[index] ?? Infinity;
    if (line > length) return placeOf(line - length, index + 1);
    const number = inputs[index]?.numbers?.[line - 1] ?? line;
    return inputs.length > 1 ? `line ${number} of ${inputs[index]?.name}` : `line ${number}`;
  }
  const model = modelOf(topology, answers);
  if ('why' in model)
    throw new NoModelError(
      name,
      model,
      topology,
      'symptom' in model ? placeOf(model.symptom.line) : undefined,
    );
  checkAnswers(model);
  return { name, model, placeOf, refused: [] };
}

const twoDeploymentsShown = {
  clusters: 'these are two clusters, with no node in common',
  sentinel: 'these are two deployments, a cluster and a master with sentinels',
  standalone: 'these are two deployments, a cluster and a server with cluster_enabled:0',
  groups: 'two masters each have replicas, and nothing links them: two deployments, or one that has split',
};

function describe(found: NoTopology): string {
  switch (found.why) {
    case 'nothing':
      return 'expected what CLUSTER NODES, CLUSTER SHARDS, INFO or SENTINEL masters print, or a nodes.conf';
    case 'otherFormat':
      return yours.nothing(found);
    case 'tooLarge':
      return `the text is longer than ${found.limit} characters`;
    case 'tooMany':
      return `there are ${found.count} servers, and at most ${found.limit} can be simulated`;
    case 'tooLong':
      return `the text has more than ${found.limit} lines`;
    case 'twoClusters':
      return 'these are two clusters, with no node in common; give one at a time';
    case 'twoDeployments':
      return `${twoDeploymentsShown[found.pair]}; give one at a time`;
    case 'denied':
      return 'the server refused the command; run redis-cli again with --askpass, and with --user if you have one';
    case 'log':
      return 'this is a log, which does not say which servers there are; give the output of CLUSTER NODES, of SENTINEL masters, replicas and sentinels, or of INFO';
  }
}
