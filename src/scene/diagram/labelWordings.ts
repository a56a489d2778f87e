// Lists the alternative texts of a node's label, for views that must fit it into a box. An unusual state is
// the last thing to be dropped. Pure.
import { withKeyCount } from './keyCounts';
import { isLong, shownName } from './marks';
import type { Worded } from './nodes';
import type { Line, NodeLabel } from './shapes';
import type { NodeView, StageTexts } from './stage';
import { isUsual, toneOf } from './status';

/**
 * Returns the stage texts adapted for such labels. With `isBoxed`, roles omit the zone, which a box around
 * the nodes names. A sentinel's state speaks only of the master that it watches, as its line does.
 */
export function labelTexts(texts: StageTexts, isBoxed: boolean): StageTexts {
  const { sentinel } = texts;
  const plain = <N extends NodeView>(node: N): N => (isBoxed ? { ...node, zone: null } : node);
  return {
    ...texts,
    role: (node, standing) => texts.role(plain(node), standing),
    sentinel: sentinel && {
      ...sentinel,
      role: (node) => sentinel.role(plain(node)),
      state(node, status) {
        const verdicts = node.verdicts.filter(({ about }) => about === node.follows);
        const isCalm = status.kind === 'watches' || (status.kind === 'says' && verdicts.length === 0);
        return isCalm
          ? [texts.flow.watches(shownName(node.follows ?? ''))]
          : sentinel.state({ ...node, verdicts }, status);
      },
    },
  };
}

export type LabelWording = Pick<NodeLabel, 'lines'>;

/** Returns every way to break a line in two at a space. */
function halvesOf({ text, tone }: Line): LabelWording[] {
  const words = text.split(' ');
  return words.slice(1).map((_, at) => ({
    lines: [words.slice(0, at + 1), words.slice(at + 1)].map((half) => ({ text: half.join(' '), tone })),
  }));
}

function usualWordings({ shape, status, titles, states, keys, roles: belowName }: Worded): LabelWording[] {
  const doubtsMaster =
    status.kind === 'says' && ` ${shape.watch?.verdicts}`.includes(` ${shape.watch?.follows}:`);
  const tone = doubtsMaster ? 'suspected' : toneOf(status);
  const briefs = shape.caption ? titles.flatMap((title) => title.split(' · ').slice(1)) : [];
  const roles = [...titles, ...briefs].map((text): Line => ({ text, tone: 'ink' }));
  const counted = withKeyCount(titles, keys);
  const firsts = [...counted, ...roles];
  const above = (heads: readonly Line[], texts: readonly string[]): LabelWording[] =>
    heads.flatMap((head) => texts.map((text) => ({ lines: [head, { text, tone }] })));
  const usual = isLong(shape.name)
    ? above(firsts, belowName)
    : [...above(counted, states), ...above(roles, keys ? [keys.text] : [])];
  const said = states.map((text): Line => ({ text, tone }));
  const both = firsts.flatMap((role) => said.map((state) => ({ lines: [role, state] })));
  const alone = (lines: readonly Line[]): LabelWording[] => lines.map((line) => ({ lines: [line] }));
  const plain = [...alone(firsts), ...roles.flatMap(halvesOf), ...alone([{ text: shape.name, tone }])];
  const slots =
    shape.slots === ''
      ? []
      : states.flatMap((text) =>
          roles.map((role) => ({ ...role, text: `${role.text} · ${text}`, aside: ` · ${text}` })),
        );
  if (isUsual(status) || said.length === 0)
    return [...(slots.length === 0 ? usual : []), ...both, ...alone(slots), ...plain];
  const joined = said.flatMap((state) =>
    roles.map(({ text }) => ({ ...state, text: `${text} · ${state.text}`, aside: `${text} · ` })),
  );
  // A name that is too long for the node's circle must stay in the label, so it takes the colour of the
  // state.
  const named = isLong(shape.name) ? roles.map((role) => ({ ...role, tone })) : [];
  const single = named.length > 0 ? joined : [...joined, ...said];
  return [...both, ...alone([...single, ...named]), ...said.flatMap(halvesOf), ...plain];
}

/**
 * Returns the wordings that include the rank or epoch which decides between rivals. That matters more than
 * the node's state.
 */
function withRivalry({ rivalry, titles, states, status }: Worded): LabelWording[] {
  if (!rivalry) return [];
  return titles.flatMap((text) => {
    const role: Line = { text, tone: 'ink' };
    const head: Line = { ...role, text: `${text} · ${rivalry}` };
    return [
      ...states.map((state) => ({ lines: [head, { text: state, tone: toneOf(status) }] })),
      { lines: [role, { ...role, text: rivalry }] },
      { lines: [head] },
    ];
  });
}

/** Returns all alternative wordings of a node's label, the best first. */
export const labelWordings = (node: Worded): LabelWording[] => [...withRivalry(node), ...usualWordings(node)];
