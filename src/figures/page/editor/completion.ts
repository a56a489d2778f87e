// Autocompletion and help texts for the lines of a transcript.
// Source: the engine's tables of actions and settings.
// Boundary: pure, and independent of CodeMirror.
import { actionTable, written } from '../../../engine/actions/fields.ts';
import type { ActionRow, Field } from '../../../engine/actions/fields.ts';
import { allowed, configFields, fieldsIn } from '../../../engine/config.ts';
import { directiveNames } from '../../../engine/directives.ts';
import type { SyntaxTexts, Verb } from '../../../i18n/texts/pages/editor.ts';
import { isField, printDefault } from '../../../runs/transcript/world.ts';

export interface Suggestion {
  readonly label: string;
  /** An example or the allowed values, shown beside the label. */
  readonly detail?: string;
  readonly meaning?: string;
  /** Whether an argument must follow, so that a space is inserted after the label. */
  readonly needsArgument?: boolean;
}

/** What the suggestions depend on, besides the text of the line. */
export interface LineContext {
  /** Whether this is the first statement, which describes the world. */
  readonly isFirst: boolean;
  readonly servers: readonly string[];
  readonly deployment?: (typeof worlds)[number];
}

/**
 * The words that can begin a line, in the order in which a figure needs them. Each has an example that
 * parses.
 */
export const verbs: Readonly<Record<Verb, { readonly example: string; readonly row?: ActionRow }>> = {
  client: { example: 'client c1 SET name Ada' },
  mark: { example: 'mark dead "n1 is dead"' },
  run: { example: 'run for=2s' },
  kill: { example: 'kill n1', row: actionTable.kill },
  restart: { example: 'restart n1', row: actionTable.restart },
  cut: { example: 'cut n1 | *', row: actionTable.cut },
  heal: { example: 'heal', row: actionTable.heal },
  node: { example: 'node n4 CLUSTER FAILOVER' },
  add: { example: 'add', row: actionTable.add },
  operator: { example: 'operator scale-out' },
  workload: { example: 'workload rate=100', row: actionTable.workload },
  freeze: { example: 'freeze n1', row: actionTable.freeze },
  thaw: { example: 'thaw n1', row: actionTable.thaw },
  unplug: { example: 'unplug n1', row: actionTable.unplug },
  link: { example: 'link n1 n4 latency=50ms', row: actionTable.link },
  cpu: { example: 'cpu n1 command-time=1ms', row: actionTable.cpu },
  disk: { example: 'disk n1 stall=3s', row: actionTable.disk },
  erase: { example: 'erase n1', row: actionTable.erase },
  repoint: { example: 'repoint n2', row: actionTable.repoint },
  chaos: { example: 'chaos rate=6', row: actionTable.chaos },
  terminal: { example: 'terminal t1 redis-cli -p 7001' },
  at: { example: 'at 3s kill n1' },
  server: { example: 'server A slots=0-5460' },
};

const isVerb = (word: string): word is Verb => Object.hasOwn(verbs, word);
const worlds = ['cluster', 'replication', 'sentinel', 'standalone'] as const;
const toSuggestions = (labels: string, needsArgument = false): Suggestion[] =>
  labels.split(' ').map((label) => ({ label, needsArgument }));

/** The common note types for `run until=`, by deployment. The parser accepts all types. */
const noteSuggestions = {
  cluster: toSuggestions('promoted fail pfail voted becameMaster'),
  sentinel: toSuggestions('becameMaster +sdown +odown +switch-master'),
  replication: toSuggestions('replicaLinkUp becameMaster'),
  standalone: [],
};
const commandSuggestions = toSuggestions(
  'SET GET MSET MGET DEL INCR HSET LPUSH SADD WAIT CLUSTER REPLICAOF CONFIG',
  true,
);
const operatorSuggestions = toSuggestions(
  'make-cluster scale-out scale-in add-node del-node reshard rebalance check',
);

type Rule = Parameters<typeof allowed>[0];

const isNamedField = (field: Field): field is Field & Rule =>
  !field.bare &&
  (field.kind !== 'flag' || field.optional === true) &&
  ['integer', 'number', 'fraction', 'flag', 'word', 'words'].includes(field.kind);

const suggestValues = (rule: Rule | undefined): Suggestion[] =>
  rule && 'words' in rule
    ? toSuggestions(rule.words.join(' '))
    : rule?.kind === 'flag'
      ? toSuggestions('yes no')
      : [];

function suggestSettings(deployment: string, texts: SyntaxTexts): Suggestion[] {
  const settings = Object.entries(fieldsIn(deployment)).flatMap(([name, rule]) => {
    if (!isField(name) || !(name in texts.settings)) return [];
    const meaning = texts.settings[name as keyof typeof texts.settings];
    return { label: `${name}=`, detail: printDefault(rule), meaning: texts.setting(meaning, allowed(rule)) };
  });
  return [...settings, { label: 'seed=', detail: '1', meaning: texts.seed }];
}

/**
 * Suggests the next word of the first statement: a deployment, a setting, or the value of the setting `name`.
 */
function suggestInWorldLine(
  [world]: readonly string[],
  name: string | null,
  texts: SyntaxTexts,
): Suggestion[] {
  if (world === undefined) return worlds.map((label) => ({ label, meaning: texts.worlds[label] }));
  if (name !== null) return isField(name) ? suggestValues(configFields[name]) : [];
  const directives = directiveNames().filter((each) => !isField(each));
  return [
    ...suggestSettings(world, texts),
    ...directives.map((each) => ({ label: `${each}=`, meaning: texts.directive })),
  ];
}

/**
 * Suggests the next argument of an action from its row in the engine's table. `args` are the words after the
 * verb. `name` is set if the cursor is in the value of `name=`.
 */
function suggestActionArguments(
  { takes }: ActionRow,
  args: readonly string[],
  name: string | null,
  names: Suggestion[],
): Suggestion[] {
  const fields = Object.entries(takes);
  const namedFields = fields.flatMap(([key, field]) =>
    isNamedField(field) ? [[written(key), field] as const] : [],
  );
  if (name !== null) return suggestValues(namedFields.find(([key]) => key === name)?.[1]);
  const needed = fields.filter(([, { kind }]) => kind === 'process').length;
  if (args.length < needed || fields.some(([, { kind }]) => kind === 'side')) return names;
  return namedFields.map(([key, field]) => ({ label: `${key}=`, detail: allowed(field) }));
}

/** Suggests the next word of a later line. `before` are the complete words before the cursor. */
function suggestInActionLine(
  before: readonly string[],
  name: string | null,
  context: LineContext,
  texts: SyntaxTexts,
): Suggestion[] {
  const [verb, ...args] = before;
  if (verb === undefined)
    return Object.entries(verbs).map(([label, { example }]) => ({
      label,
      detail: example.slice(label.length + 1),
      meaning: texts.verbs[label as Verb],
      needsArgument: example !== label,
    }));
  const servers = context.servers.map((label) => ({ label, needsArgument: verb === 'node' }));
  switch (verb) {
    case 'at':
      return args.length > 0 ? suggestInActionLine(args.slice(1), name, context, texts) : [];
    case 'run':
      return name === 'until'
        ? noteSuggestions[context.deployment ?? 'cluster']
        : name === null && args.length === 0
          ? toSuggestions('for= until=')
          : [];
    case 'client':
    case 'node':
      return name === null
        ? ([verb === 'node' ? servers : toSuggestions('c1 c2', true), commandSuggestions][args.length] ?? [])
        : [];
    case 'operator':
      return args.length === 0 ? operatorSuggestions : [];
    case 'server':
      return name === 'master'
        ? servers
        : name === null && args.length > 0
          ? toSuggestions('slots= master= zone=')
          : [];
    default: {
      const row = isVerb(verb) ? verbs[verb].row : undefined;
      return row ? suggestActionArguments(row, args, name, servers) : [];
    }
  }
}

/**
 * Returns the suggestions for a line, of which `start` is the text before the cursor. `typed` is the end of
 * that text, which a suggestion replaces.
 */
export function suggestCompletions(
  start: string,
  context: LineContext,
  texts: SyntaxTexts,
): { typed: string; suggestions: Suggestion[] } {
  const before = start.trimStart().split(/\s+/);
  const [, name = null, typed = ''] = /^(?:([\w-]+)=)?(.*)$/.exec(before.pop() ?? '') ?? [];
  if (start.trimStart().startsWith('#')) return { typed, suggestions: [] };
  const all = context.isFirst
    ? suggestInWorldLine(before, name, texts)
    : suggestInActionLine(before, name, context, texts);
  const isAlreadySet = ({ label }: Suggestion): boolean =>
    label.endsWith('=') && before.some((word) => word.startsWith(label));
  const fits = ({ label }: Suggestion): boolean => label.toLowerCase().startsWith(typed.toLowerCase());
  return { typed, suggestions: all.filter((each) => fits(each) && !isAlreadySet(each)) };
}

/**
 * Returns an example and an explanation for the setting at the cursor, or else for the whole line. `column`
 * counts from 0.
 */
export function helpForLine(
  line: string,
  column: number,
  context: Pick<LineContext, 'isFirst'>,
  texts: SyntaxTexts,
): { code: string; meaning: string } | null {
  const [verb = ''] = line.trim().split(/\s+/);
  if (!context.isFirst)
    return isVerb(verb) ? { code: verbs[verb].example, meaning: texts.verbs[verb] } : null;
  const start = line.slice(0, column).search(/\S*$/);
  const word = line.slice(start);
  const setting = suggestSettings(verb, texts).find(({ label }) => word.startsWith(label));
  if (setting) return { code: `${setting.label}${setting.detail}`, meaning: setting.meaning ?? '' };
  const world = worlds.find((each) => each === verb);
  return world ? { code: world, meaning: texts.worlds[world] } : null;
}
