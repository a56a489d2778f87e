// `--assume KEY=VALUE` and `--zones PATTERN`: a person's own values for what the texts leave open.
// Boundary: the model says which keys and values there are. A wrong one is refused with the right ones.
import type { Answers, Assumption, Model } from '../../verdict/index.ts';
import { zonesByPattern } from '../../read/hosts/zones.ts';
import { versions } from '../../../engine/versions/index.ts';
import { UsageError } from '../../../node/cli/options.ts';
import type { Arguments } from '../../../node/cli/options.ts';

export function answersIn({ lists, values }: Pick<Arguments, 'lists' | 'values'>): Answers {
  const pattern = values.get('zones');
  const answers = new Map(pattern === undefined ? [] : [['zones', pattern]]);
  for (const pair of lists.get('assume') ?? []) {
    const [, key, value = ''] = /^([^=]+)=(.*)$/.exec(pair) ?? [];
    if (key === undefined)
      throw new UsageError(
        `--assume takes KEY=VALUE, such as cluster-node-timeout=5000; not ${pair || 'nothing'}`,
      );
    if (answers.has(key)) throw new UsageError(`--assume ${key} is given twice`);
    answers.set(key, value);
  }
  return Object.fromEntries(answers);
}

/**
 * Describes the values that `--assume` takes for an assumption. Null if only more input text can change it.
 */
export function allowedFor({ input, names }: Assumption): string | null {
  switch (input.type) {
    case 'servers':
      return `any of ${names.join(',')}, or nothing`;
    case 'yesNo':
      return 'yes or no';
    case 'number':
      return `${input.min} to ${input.max}`;
    case 'version':
      return versions.join(', ');
    case 'pattern':
      return 'a pattern such as az-*';
    case 'none':
      return null;
  }
}

export function checkAnswers(model: Model): void {
  const { answers, assumptions, topology, wrongAnswers, config } = model;
  const { zones: pattern = '' } = answers;
  if (pattern !== '' && Object.keys(zonesByPattern(topology, pattern) ?? {}).length === 0)
    throw new UsageError(
      `--zones takes a name with * for the zone, such as az-*, or a regular expression with one group, which must match some server; not ${pattern}`,
    );
  const [wrong] = wrongAnswers;
  if (!wrong) return;
  const { key, value } = wrong;
  const assumption = assumptions.find((one) => one.key === key);
  const allowed = assumption && allowedFor(assumption);
  if (allowed) throw new UsageError(`--assume ${key} takes ${allowed}; not ${value || 'nothing'}`);
  if (/^(?:host|zone):/.test(key))
    throw new UsageError(
      `--assume ${key} names no server. There are ${config.servers.map(({ name }) => name).join(', ')}`,
    );
  const keys = assumptions.flatMap((one) => (allowedFor(one) ? `  ${one.key}: ${allowedFor(one)}` : []));
  throw new UsageError(
    [
      `--assume ${key} is nothing that these texts leave open. The keys are:`,
      ...keys,
      '  host:SERVER, zone:SERVER: a name',
    ].join('\n'),
  );
}
