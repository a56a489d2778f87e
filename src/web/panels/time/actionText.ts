// Short labels for actions and branches, for the undo buttons, the track's tooltip and the list of branches.
// Pure.
import type { Catalogue, OfferKind, TimeTexts } from '../../../i18n/index.ts';
import { OPERATOR, slotMove } from '../../../i18n/formatting/wire.ts';
import { MAKE_CLUSTER, SCALE_IN, isOwnProgram } from '../../../runs/timeline/growth.ts';
import type { BranchList } from '../../store/index.ts';
import { common, partingOf, revive } from '../../../runs/timeline/branches.ts';
import type { Branch, Branches } from '../../../runs/timeline/branches.ts';
import { toText } from '../../../runs/transcript/bytes.ts';
import { clockText } from '../../ui/run/clock.ts';
import { settingInWords, settingPairsOf } from '../../../story/facts/actions/settingOutcome.ts';
import { ALL_SERVERS } from '../../../engine/names.ts';
import { versionName } from '../../../engine/versions/index.ts';

type TimelineEntry = NonNullable<BranchList['undo']>;
type Action = TimelineEntry['action'];

const commandLine = (argv: readonly string[]): string => argv.map((word) => toText(word) ?? '…').join(' ');

const offerName = ({ offers }: Catalogue, kind: OfferKind, who = '', amount = 0): string =>
  offers.names[kind]({ who, whom: '', amount });

/** Names one of the operator's own programs as the menus do. */
function programText(words: Catalogue, [program, node = '']: readonly string[]): string {
  if (program === MAKE_CLUSTER) return offerName(words, 'makeCluster');
  if (program === SCALE_IN) return offerName(words, 'scaleIn', node);
  return /^n\d+$/.test(node) ? offerName(words, 'fill', node) : offerName(words, 'newMaster');
}

/**
 * Formats the parts of a server's address that a restart changes: → 10.0.0.9, → :7009, → 10.0.0.9:7009@7777.
 */
function newAddressText({ ip = '', port, bus }: Extract<Action, { type: 'restart' }>): string {
  const text = `${ip}${port === undefined ? '' : `:${port}`}${bus === undefined ? '' : `@${bus}`}`;
  return text && ` → ${text}`;
}

const isAll = (side: readonly string[]): boolean => side.includes('*');

/** Returns the process that a cut isolates from all others, or undefined if the cut has another shape. */
const isolatedProcess = ({ from, to }: Record<'from' | 'to', readonly string[]>): string | undefined =>
  from.length === 1 && isAll(to) ? from[0] : undefined;

/** Names the setting that an action changes, if that is all that it does. */
function workloadText({ time }: Catalogue, action: Extract<Action, { type: 'workload' }>): string {
  const [field, second] = Object.keys(action).filter((name) => name !== 'type');
  const [, text] = Object.entries(time.clientSettings).find(([name]) => name === field) ?? [];
  return text && !second ? text : time.actions.workload;
}

export function actionText(words: Catalogue, action: Action): string {
  switch (action.type) {
    case 'kill':
    case 'unplug':
    case 'freeze':
    case 'thaw':
    case 'repoint':
      return offerName(words, action.type, action.id);
    case 'restart':
      return (
        offerName(words, action.disk === false ? 'restartEmpty' : 'restart', action.id) +
        newAddressText(action) +
        (action.version ? ` (${versionName(action.version)})` : '')
      );
    case 'cut': {
      const only = action.oneWay ? undefined : isolatedProcess(action);
      return only === undefined
        ? `cut ${action.from.join(' ')} ${action.oneWay ? '→' : '|'} ${action.to.join(' ')}`
        : offerName(words, 'cutOff', only);
    }
    case 'heal': {
      const { from = ['*'], to = ['*'] } = action;
      if (isAll(from) && isAll(to)) return offerName(words, 'healAll', '');
      const only = isolatedProcess({ from, to });
      return only === undefined ? `heal ${from.join(' ')} | ${to.join(' ')}` : offerName(words, 'heal', only);
    }
    case 'command': {
      const setting = action.id === ALL_SERVERS ? settingInWords(settingPairsOf(action), words) : null;
      return (setting ?? [action.id, commandLine(action.argv)]).join(': ');
    }
    case 'type':
      return toText(action.line) ?? action.type;
    case 'operate': {
      if (isOwnProgram(action.argv)) return programText(words, action.argv);
      const move = slotMove(OPERATOR, action.argv);
      return move ? `${move.slots}: ${move.from} → ${move.to}` : `--cluster ${commandLine(action.argv)}`;
    }
    case 'add':
      return action.sentinels ? words.time.actions.addSentinels : offerName(words, 'add');
    case 'chaos':
      return offerName(words, 'chaos', '', action.rate);
    case 'workload':
      return workloadText(words, action);
    case 'link':
    case 'cpu':
      return words.time.actions[action.type];
    default:
      return 'id' in action ? `${action.type} ${action.id}` : action.type;
  }
}

export interface TimeCatalogues {
  readonly words: Catalogue;
  readonly texts: TimeTexts;
}

export type BranchTree = Pick<Branches, 'all' | 'given'>;

/**
 * Returns a branch's label: the name that the user gave it, or else the first action in which it differs from
 * its parent. An action that differs only in its time names the branch if no other differs.
 */
export function branchName(
  { words, texts }: TimeCatalogues,
  { all, given }: BranchTree,
  branch: Branch,
): string {
  if (branch.name !== '') return branch.name;
  if (branch.parent === null) return texts.original;
  const parent = all.find(({ id }) => id === branch.parent);
  const isNew = (timed: TimelineEntry, index: number): boolean => {
    const counterpart = parent?.actions[index];
    return !counterpart || !isSame(timed, counterpart);
  };
  const own = branch.actions.find(isNew) ?? branch.actions[branch.shared];
  if (own) return texts.branch(actionText(words, own.action), clockText(own.at));
  if (branch.actions.length === given) return texts.untouched;
  const left = parent?.actions[branch.shared];
  return left ? texts.without(actionText(words, left.action)) : String(branch.id);
}

/** Says when two branches begin to differ, and which action only one of them has then. */
export function firstDifferenceText(words: Catalogue, a: Branch['actions'], b: Branch['actions']): string {
  const shared = common(a, b);
  const parting = partingOf(a, b);
  const onlyIn = (letter: string, next?: TimelineEntry): string[] =>
    next?.at === parting ? [words.time.onlyIn(letter, actionText(words, next.action))] : [];
  const when = words.time.firstDifference(clockText(parting));
  return [when, ...onlyIn('A', a[shared]), ...onlyIn('B', b[shared])].join('. ');
}

export const toBranchTree = (branches: BranchList): BranchTree => revive(branches);

/** Whether the action came with the scenario or the link, rather than from the user. */
export const isScriptedAction = ({ all, given }: BranchList, timed: TimelineEntry): boolean =>
  all[0]?.own.slice(0, given).some((each) => each.at === timed.at && isSame(each, timed)) ?? false;

/** Returns the user's actions, without those that came with the scenario or the link. */
export const filterUserActions = (
  branches: BranchList,
  actions: readonly TimelineEntry[],
): readonly TimelineEntry[] => actions.filter((timed) => !isScriptedAction(branches, timed));

const isSame = (a: TimelineEntry, b: TimelineEntry): boolean =>
  JSON.stringify(a.action) === JSON.stringify(b.action);
