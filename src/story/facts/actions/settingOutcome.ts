// Finds what came of a setting that the user sent to one server, or to all servers or sentinels. Pure.
import { isAction } from '../../../engine/actions/notes.ts';
import { ALL_SERVERS, inOrder } from '../../../engine/names.ts';
import type { Action } from '../../../engine/record.ts';
import type { Catalogue } from '../../../i18n/index.ts';
import type { MemoryUse, SettingReach } from '../../../i18n/texts/story/actionOutcomes.ts';
import type { SettingName } from '../../../i18n/texts/stage/menus.ts';
import { sentences } from '../../../i18n/formatting/sentences.ts';
import { replyText } from '../../../i18n/formatting/wire.ts';
import type { Headline } from '../../subjects/shared.ts';
import { nodesSubject, requestSubject } from '../../subjects/shared.ts';
import { WHOLE_WORLD_SUBJECT } from '../../subjects/subject.ts';
import { isConfigRewrite } from '../../commands/commands.ts';
import type { CommandNote } from '../../commands/commands.ts';
import { keyTextWithin } from '../../commands/text.ts';
import { memoryUseOf } from '../../state/demand.ts';
import type { RunFacts } from '../../state/facts.ts';
import type { Note } from '../../state/run.ts';
import { settingText } from '../../state/settingText.ts';
import { isRemedyPending } from './loadOutcome.ts';
import type { OutcomeFinder } from '../../history/outcomeShapes.ts';
import { historyOf, resultsOf } from '../../history/history.ts';

type Pair = readonly [parameter: string, value: string];

export interface SettingOutcome extends SettingReach {
  readonly kind: 'setting';
  readonly pairs: readonly Pair[];
  /** The processes that have refused the setting, and the first one's error. */
  readonly refusal: { readonly nodes: readonly string[]; readonly error: string } | null;
  /**
   * If the setting is a memory limit: how much of it the fullest master that accepted the setting uses.
   * Otherwise null.
   */
  readonly memory: MemoryUse | null;
  /** Whether servers have accepted a CONFIG SET that no CONFIG REWRITE has followed. */
  readonly isUnsaved: boolean;
}

const MAX_SHOWN_PAIRS = 2;
const MAX_WORD_CHARS = 32;

/** The settings of the Settings tab, each with a pattern for the parameters and values that it sends. */
const namedSettings: readonly (readonly [SettingName, RegExp])[] = [
  ['nodeTimeout', /^cluster-node-timeout \d+$/],
  ['coverage', /^cluster-require-full-coverage (?:yes|no)$/],
  ['downAfter', /^down-after-milliseconds \d+$/],
  ['quorum', /^quorum \d+$/],
  ['minReplicas', /^min-replicas-to-write \d+$/],
  ['maxLag', /^min-replicas-max-lag \d+$/],
  ['backlog', /^repl-backlog-size \d+[km]b$/],
  ['disk', /^save (?:|5 1|3600 1 300 100 60 10000) appendonly (?:yes|no)$/],
  ['fsync', /^appendfsync (?:always|everysec|no)$/],
  ['memory', /^maxmemory (?:0|\d+[km]b) maxmemory-policy (?:noeviction|allkeys-lru)$/],
];

/** Returns the name and the value that the Settings tab shows for these pairs, or null if it has no such row. */
export function settingInWords(
  pairs: readonly Pair[],
  words: Catalogue,
): [name: string, value: string] | null {
  const [name] = namedSettings.find(([, pattern]) => pattern.test(pairs.flat().join(' '))) ?? [];
  return name
    ? [words.menus.settings.names[name], settingText(name, Object.fromEntries(pairs), words)]
    : null;
}

/** Returns the parameters and values of a CONFIG SET or SENTINEL SET. Empty for any other note or action. */
export function settingPairsOf(event: Note | Action): Pair[] {
  if (event.type !== 'command') return [];
  const first = { 'CONFIG SET': 2, 'SENTINEL SET': 3 }[event.argv.slice(0, 2).join(' ').toUpperCase()];
  const words = first === undefined ? [] : event.argv.slice(first);
  return words.flatMap((word, at): Pair[] => (at % 2 ? [[words[at - 1]?.toLowerCase() ?? '', word]] : []));
}

/**
 * Returns the CONFIG SET or SENTINEL SET commands of the button press whose last note is `last`. A menu sends
 * the same parameters to several servers, and may add a CONFIG REWRITE. Empty if the page only repeats
 * earlier settings for a server that starts.
 */
export function settingCommandsOf(last: Note, notes: readonly Note[]): readonly CommandNote[] {
  const press = notes.filter((note) => note.at === last.at && note.n <= last.n && isAction(note));
  const set = isConfigRewrite(last) ? press.at(-2) : last;
  if (set?.type !== 'command' || settingPairsOf(set).length === 0) return [];
  if (set.process === ALL_SERVERS)
    return press.some(({ type }) => type === 'added' || type === 'restarted') ? [] : [set];
  return press.filter((note): note is CommandNote => 'argv' in note && note.argv.join() === set.argv.join());
}

/**
 * Finds which servers or sentinels have accepted a setting. If a setting for one server was refused or has no
 * reply, it returns null, and the answer at the field tells why.
 */
export const findSettingOutcome: OutcomeFinder<SettingOutcome> = ({ kind, note }, facts) => {
  const { notes } = historyOf(facts.notes);
  const commands = settingCommandsOf(note, notes);
  const [first] = commands;
  if (!first || isRemedyPending(first, facts)) return null;
  const replies = commands
    .flatMap((each) => resultsOf(each, facts.notes))
    .filter((each) => each.type === 'reply');
  const errors = replies.filter(({ reply }) => reply.type === 'error');
  const nodes = [...new Set(replies.filter((each) => !errors.includes(each)).map(({ from }) => from))];
  const areSentinels = first.argv[0]?.toUpperCase() === 'SENTINEL';
  const group = areSentinels ? facts.sentinels : facts.nodes;
  const isKnown = nodes.length > 0 && nodes.every((node) => group.some(({ name }) => name === node));
  if (kind !== 'broadcast' && (!isKnown || errors.length > 0)) return null;
  const pairs = settingPairsOf(first);
  const isLimit = pairs.some(([parameter]) => parameter === 'maxmemory');
  return {
    kind: 'setting',
    pairs,
    nodes: nodes.toSorted(inOrder),
    total: group.length,
    areSentinels,
    refusal: errors[0]
      ? { nodes: errors.map(({ from }) => from).toSorted(inOrder), error: replyText(errors[0].reply) }
      : null,
    memory: isLimit ? memoryUseOf(facts.nodes.filter(({ name }) => nodes.includes(name))) : null,
    isUnsaved: !areSentinels && nodes.length > 0 && !isConfigRewrite(note),
  };
};

export function describeSettingOutcome(outcome: SettingOutcome, facts: RunFacts, words: Catalogue): Headline {
  const { pairs, nodes, total, refusal, memory, isUnsaved } = outcome;
  const { setting, load } = words.actionOutcomes;
  if (refusal)
    return {
      headline: setting.refused(refusal.nodes),
      line: refusal.error,
      brief: '',
      subject: requestSubject(refusal.nodes),
      tone: 'failed',
    };
  const named = settingInWords(pairs, words);
  const shown = pairs
    .slice(0, MAX_SHOWN_PAIRS)
    .map(([parameter, value]): Pair => [parameter, keyTextWithin(value, MAX_WORD_CHARS)]);
  const parameters = named && !memory ? shown.map((pair) => pair.join(' ')).join(', ') : null;
  const isForSentinels =
    facts.sentinels.length > 0 && /^replica-priority [1-9]\d*$/.test(pairs.flat().join(' '));
  return {
    headline: named ? setting.named(...named) : setting.raw(shown),
    line: sentences(
      setting.reach(outcome, parameters),
      memory ? load.memory(memory) : isForSentinels ? setting.priority : isUnsaved ? setting.unsaved : '',
    ),
    brief: setting.reach(outcome, null),
    subject: nodes.length === total ? WHOLE_WORLD_SUBJECT : nodesSubject(nodes),
    tone: 'ink',
  };
}
