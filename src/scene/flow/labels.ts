// The nodes of Flow with their labels, fitted to the lines that a row or a sentinel has. A state that matters is the last to go. Pure.
import { boxesOf } from '../diagram/gaps';
import { withKeyCount } from '../diagram/keyCounts';
import type { Label } from '../diagram/labels';
import { isLong, shownName } from '../diagram/marks';
import { wordedNodes } from '../diagram/nodes';
import type { Worded } from '../diagram/nodes';
import type { ChipShape, Line, NodeLabel, NodeShape } from '../diagram/shapes';
import type { NodeView, StageTexts } from '../diagram/stage';
import { isUsual, toneOf } from '../diagram/status';
import type { StatusContext } from '../diagram/status';
import type { FlowRequest } from './clients';

/** A box names the zone, so its labels do not. A sentinel speaks of its master, as its line does. */
function textsOf({ input: { texts }, layout }: FlowRequest): StageTexts {
  const { sentinel } = texts;
  const isBoxed = layout.zones.some(({ kind }) => kind === 'zone');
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

type Wording = Pick<NodeLabel, 'lines'>;

/** Each way to break a line in two. */
function halvesOf({ text, tone }: Line): Wording[] {
  const words = text.split(' ');
  return words.slice(1).map((_, at) => ({
    lines: [words.slice(0, at + 1), words.slice(at + 1)].map((half) => ({ text: half.join(' '), tone })),
  }));
}

/** All that a label could be, the best first. */
function wordingsOf({ shape, status, titles, states, keys, roles: belowName }: Worded): Wording[] {
  const doubtsMaster =
    status.kind === 'says' && ` ${shape.watch?.verdicts}`.includes(` ${shape.watch?.follows}:`);
  const tone = doubtsMaster ? 'suspected' : toneOf(status);
  const briefs = shape.caption ? titles.flatMap((title) => title.split(' · ').slice(1)) : [];
  const roles = [...titles, ...briefs].map((text): Line => ({ text, tone: 'ink' }));
  const counted = withKeyCount(titles, keys);
  const firsts = [...counted, ...roles];
  const above = (heads: readonly Line[], texts: readonly string[]): Wording[] =>
    heads.flatMap((head) => texts.map((text) => ({ lines: [head, { text, tone }] })));
  const usual = isLong(shape.name)
    ? above(firsts, belowName)
    : [...above(counted, states), ...above(roles, keys ? [keys.text] : [])];
  const said = states.map((text): Line => ({ text, tone }));
  const both = firsts.flatMap((role) => said.map((state) => ({ lines: [role, state] })));
  const alone = (lines: readonly Line[]): Wording[] => lines.map((line) => ({ lines: [line] }));
  const plain = [...alone(firsts), ...roles.flatMap(halvesOf), ...alone([{ text: shape.name, tone }])];
  // The slots of a master are the last part of its label to go.
  const slots =
    shape.slots === ''
      ? []
      : states.flatMap((text) => [
          ...roles.map((role) => ({ ...role, text: `${role.text} · ${text}`, aside: ` · ${text}` })),
          { text, tone },
        ]);
  if (isUsual(status) || said.length === 0)
    return [...(slots.length === 0 ? usual : []), ...both, ...alone(slots), ...plain];
  const joined = said.flatMap((state) =>
    roles.map(({ text }) => ({ ...state, text: `${text} · ${state.text}`, aside: `${text} · ` })),
  );
  // A name that the node cannot show stays, in the colour of the state.
  const named = isLong(shape.name) ? roles.map((role) => ({ ...role, tone })) : [];
  const single = said.flatMap((state) => [
    ...joined.filter(({ text }) => text.endsWith(state.text)),
    ...(named.length > 0 ? [] : [state]),
  ]);
  return [...both, ...alone([...single, ...named]), ...said.flatMap(halvesOf), ...plain];
}

function labelOf(
  worded: Worded,
  place: Label,
  chip: ChipShape | undefined,
  request: FlowRequest,
): NodeLabel | null {
  const { layout, type } = request;
  const { anchor, x, box, extent } = place;
  const most = worded.shape.watch ? place.lines : layout.sizes.lines;
  const isLevel = worded.shape.watch ? anchor === 'start' : layout.sizes.isWide;
  const placed = (wording: Wording): NodeLabel => {
    const half = (wording.lines.length * type.line) / 2;
    return {
      ...wording,
      anchor,
      x,
      y: isLevel ? place.y : worded.shape.watch ? box.top + half : box.bottom - half,
    };
  };
  const fits = (label: NodeLabel): boolean =>
    boxesOf(label, request).every(
      ({ left, right, top, bottom }) =>
        right - left <= extent &&
        !(chip && chip.box.left < right + 4 && chip.box.top < bottom && top + 1 < chip.box.bottom),
    );
  return (
    wordingsOf(worded)
      .filter(({ lines }) => lines.length > 0 && lines.length <= most)
      .map(placed)
      .find(fits) ?? null
  );
}

export function labelledNodes(
  request: FlowRequest,
  world: StatusContext,
  chips: readonly ChipShape[],
): NodeShape[] {
  const { input, layout } = request;
  return wordedNodes({ ...request, input: { ...input, texts: textsOf(request) } }, world).map((worded) => {
    const { shape } = worded;
    const place = layout.labels.get(shape.name);
    const chip = chips.find(({ node }) => node === shape.name);
    return {
      ...shape,
      label: place ? labelOf(worded, place, chip, request) : null,
      ballots: place?.anchor === 'middle' ? 0 : 1,
    };
  });
}
