// Short labels for actions and branches, for the undo buttons, the track's tooltip and the list of branches.
// Pure.
import type { Catalogue, OfferKind, TimeTexts } from '../../../i18n';
import { OPERATOR, slotMove } from '../../../i18n/wire';
import { isOwnProgram } from '../../../runs/timeline/growth';
import type { BranchList } from '../../store';
import { revive } from '../../../runs/timeline/branches';
import type { Branch, Branches } from '../../../runs/timeline/branches';
import { toText } from '../../../runs/transcript/bytes';
import { clockText } from '../../ui/clock';
import { versionName } from '../../../engine/versions';

type Timed = NonNullable<BranchList['undo']>;
type Action = Timed['action'];

const line = (argv: readonly string[]): string => argv.map((word) => toText(word) ?? '…').join(' ');

const named = ({ offers }: Catalogue, kind: OfferKind, who: string): string =>
  offers.names[kind]({ who, whom: '', amount: 0 });

/**
 * Formats the parts of a server's address that a restart changes: → 10.0.0.9, → :7009, → 10.0.0.9:7009@7777.
 */
function whereTo({ ip = '', port, bus }: Extract<Action, { type: 'restart' }>): string {
  const text = `${ip}${port === undefined ? '' : `:${port}`}${bus === undefined ? '' : `@${bus}`}`;
  return text && ` → ${text}`;
}

const isAll = (side: readonly string[]): boolean => side.includes('*');

/** Returns the process that a cut isolates from all others, or undefined if the cut has another shape. */
const aloneIn = ({ from, to }: Record<'from' | 'to', readonly string[]>): string | undefined =>
  from.length === 1 && isAll(to) ? from[0] : undefined;

export function actionText(words: Catalogue, action: Action): string {
  switch (action.type) {
    case 'kill':
    case 'unplug':
    case 'freeze':
    case 'thaw':
    case 'repoint':
      return named(words, action.type, action.id);
    case 'restart':
      return (
        named(words, action.disk === false ? 'restartEmpty' : 'restart', action.id) +
        whereTo(action) +
        (action.version ? ` (${versionName(action.version)})` : '')
      );
    case 'cut': {
      const only = action.oneWay ? undefined : aloneIn(action);
      return only === undefined
        ? `cut ${action.from.join(' ')} ${action.oneWay ? '→' : '|'} ${action.to.join(' ')}`
        : named(words, 'cutOff', only);
    }
    case 'heal': {
      const { from = ['*'], to = ['*'] } = action;
      if (isAll(from) && isAll(to)) return named(words, 'healAll', '');
      const only = aloneIn({ from, to });
      return only === undefined ? `heal ${from.join(' ')} | ${to.join(' ')}` : named(words, 'heal', only);
    }
    case 'command':
      return `${action.id}: ${line(action.argv)}`;
    case 'type':
      return toText(action.line) ?? action.type;
    case 'operate': {
      if (isOwnProgram(action.argv)) return line(action.argv);
      const move = slotMove(OPERATOR, action.argv);
      return move ? `${move.slots}: ${move.from} → ${move.to}` : `--cluster ${line(action.argv)}`;
    }
    default:
      return 'id' in action ? `${action.type} ${action.id}` : action.type;
  }
}

export interface Speech {
  readonly words: Catalogue;
  readonly texts: TimeTexts;
}

export type Tree = Pick<Branches, 'all' | 'given'>;

/**
 * Returns a branch's label: the name that the user gave it, or else the first action in which it differs from
 * its parent.
 */
export function branchName({ words, texts }: Speech, { all, given }: Tree, branch: Branch): string {
  if (branch.name !== '') return branch.name;
  if (branch.parent === null) return texts.original;
  const own = branch.actions[branch.shared];
  if (own) return texts.branch(actionText(words, own.action), clockText(own.at));
  if (branch.actions.length === given) return texts.untouched;
  const parent = all.find(({ id }) => id === branch.parent);
  const left = parent?.actions[branch.shared];
  return left ? texts.without(actionText(words, left.action)) : String(branch.id);
}

export const treeOf = (branches: BranchList): Tree => revive(branches);

/** Whether the action came with the scenario or the link, rather than from the user. */
export const isGiven = ({ all, given }: BranchList, timed: Timed): boolean =>
  all[0]?.own.slice(0, given).some((each) => each.at === timed.at && isSame(each, timed)) ?? false;

/** Returns the user's actions, without those that came with the scenario or the link. */
export const ownActions = (branches: BranchList, actions: readonly Timed[]): readonly Timed[] =>
  actions.filter((timed) => !isGiven(branches, timed));

const isSame = (a: Timed, b: Timed): boolean => JSON.stringify(a.action) === JSON.stringify(b.action);
