// Lays out the keys in a server's card: as many key chips as fit, the followed key's value, and a count of
// the others. Pure.
import { sharedWordingIndex } from '../diagram/chipWordings.ts';
import type { ServerKeys } from '../../engine/survey/view.ts';
import { shardsTextsOf } from '../../i18n/lazy/shards.ts';
import type { Box } from '../diagram/geometry.ts';
import type { ChipShape, NodeShape, TextShape } from '../diagram/shapes.ts';
import type { StageInput } from '../diagram/input.ts';
import { truncateToWidth } from '../diagram/fontSizes.ts';
import type { Typography } from '../diagram/fontSizes.ts';
import { keyTextWithin } from '../../story/commands/text.ts';
import type { PlacedKey } from '../../story/state/run.ts';
import { isServer } from '../../story/state/servers.ts';
import { quietText } from '../diagram/textBounds.ts';
import { KEY_HEIGHT_EM, KEY_LINE_EM, MAX_CARD_KEY_CHARS, isOwnKey, keyChipWidth } from './cardSize.ts';
import { cardOf } from './cards.ts';
import { isOrderList } from '../diagram/keyCounts.ts';
import type { NodeCard, KeyShape, ShardsSceneRequest } from './shapes.ts';
import { shardAt } from './slots.ts';

interface CardItem {
  readonly text: string;
  readonly width: number;
  /** The key that the item shows. If absent, the item is the followed key's value. */
  readonly key?: PlacedKey;
  /** The item's priority. The lowest is dropped first. */
  readonly rank: number;
}

/**
 * Lays out items of these widths in wrapping lines in a card. Returns their boxes, or null if they do not
 * fit.
 */
function wrapItems(
  widths: readonly number[],
  { keys: room, lines, isStacked }: NodeCard,
  em: number,
): Box[] | null {
  let left = room.left;
  let line = 0;
  const boxes = widths.map((width) => {
    if (left + width > room.right + 0.01) [left, line] = [room.left, line + 1];
    const top = room.top + line * KEY_LINE_EM * em;
    const box = { left, right: left + width, top, bottom: top + KEY_HEIGHT_EM * em };
    left = box.right + em * 0.35;
    return box;
  });
  if (widths.length > 0 && line >= lines) return null;
  return boxes.map((box) => {
    const end = boxes.findLast(({ top }) => top === box.top) ?? box;
    const shift = isStacked ? (room.right - end.right) / 2 : 0;
    return { ...box, left: box.left + shift, right: box.right + shift };
  });
}

/** Whether a key is only the outline that a finished move has left behind. */
function isLeftBehind({ state, to, slot }: PlacedKey, { data }: StageInput): boolean {
  const { open = [], resharded = [] } = data?.placement ?? {};
  const isMoving = open.some((each) => each.slot === slot) || resharded.some((each) => each === slot);
  return state === 'gone' && to !== undefined && !isMoving;
}

/**
 * Returns a key's priority for staying in its card. The outline of a finished move gives way to the person's
 * own keys. Keys of each state are dropped in turn, so that both halves of a migrating slot stay visible.
 */
function rankOf(
  key: PlacedKey,
  all: readonly PlacedKey[],
  pinned: readonly string[],
  input: StageInput,
): number {
  const isPinned = pinned.includes(key.key);
  const isSingledOut = (key.reason ?? key.to ?? key.from) !== undefined;
  const weight = isLeftBehind(key, input) ? (isPinned ? 1.5 : 1) : isPinned ? 4 : isSingledOut ? 2 : 0;
  const positionInState =
    all.filter(({ state }) => state === key.state).indexOf(key) + (key.state === 'gone' ? 0.5 : 0);
  return weight + 1 / (2 + positionInState);
}

const lossOf = (key: string, server: string, input: StageInput) =>
  input.key?.lost?.find((each) => each.key === key && each.master === server);

function itemsOf(
  { name, keys: room }: NodeCard,
  keys: readonly PlacedKey[],
  pinned: readonly string[],
  request: ShardsSceneRequest,
): CardItem[] {
  const { input, type, measure } = request;
  const widest = room.right - room.left;
  const items = keys.map((key): CardItem => {
    const plain = keyTextWithin(key.key, MAX_CARD_KEY_CHARS);
    const fullText = lossOf(key.key, name, input)?.isOlder ? input.texts.olderKey(plain) : plain;
    const text = truncateToWidth(fullText, widest - 2, 'mono', type.facts, measure);
    return {
      key,
      text,
      width: Math.min(widest, keyChipWidth(text, request)),
      rank: rankOf(key, keys, pinned, input),
    };
  });
  const at = keys.findIndex(({ key }) => key === input.key?.name);
  const chip = input.key?.chips.find(({ node }) => node === name);
  // With several followed keys, one value would seem to belong to all.
  const hidesValue = chip?.isEmpty || input.key?.names !== undefined;
  if (!chip || keys[at]?.state === 'gone' || (hidesValue && !chip.differs)) return items;
  // Only the first wording names the key.
  const fits = (wording: string): boolean => keyChipWidth(wording, request) <= widest;
  const text = chip.wordings
    .slice(Math.max(at < 0 ? 0 : 1, sharedWordingIndex(input.key?.chips ?? [], fits)))
    .find(fits);
  return text === undefined
    ? items
    : items.toSpliced(at + 1, 0, { text, width: keyChipWidth(text, request), rank: 3 });
}

const countStoredKeys = (items: readonly CardItem[]): number =>
  items.filter(({ key }) => key && key.state !== 'gone').length;

/**
 * Returns the wordings of the text after the `shown` items. It counts the server's other keys, if one of `keys`
 * has no room, or if nothing else tells of them.
 */
function tailsAfter(
  shown: readonly CardItem[],
  keys: readonly PlacedKey[],
  count: number,
  isCountInLabel: boolean,
  { input }: ShardsSceneRequest,
): readonly string[] {
  const { data, texts } = input;
  const named = countStoredKeys(shown);
  if (named === 0)
    return [isCountInLabel || count === 0 || isOrderList(count, input) ? '' : texts.data.keys(count)];
  const isComplete = named === keys.filter(({ state }) => state !== 'gone').length;
  const isToldElsewhere = isCountInLabel || data?.placement?.hasManyKeys;
  return named === count || (isComplete && isToldElsewhere) ? [''] : shardsTextsOf(texts).more(count - named);
}

/**
 * Drops the items of lowest priority until the rest fit, together with one wording of the text after them
 * (the `tail`, such as "+3 more"). Only a last key, or the followed key with its value, may go without it.
 */
function fitItems(
  items: readonly CardItem[],
  tailsOf: (items: readonly CardItem[]) => readonly string[],
  card: NodeCard,
  letters: Typography,
): { items: readonly CardItem[]; boxes: Box[]; tail: string } {
  const em = letters.type.facts;
  const lowest = Math.min(...items.map(({ rank }) => rank));
  const mayLackTail = items.length <= 1 || (lowest >= 3 && items.length <= 2);
  for (const tail of [...tailsOf(items), ...(mayLackTail ? [''] : [])]) {
    const widths = [
      ...items.map(({ width }) => width),
      ...(tail ? [letters.measure(tail, 'plain', em) + 3] : []),
    ];
    const boxes = wrapItems(widths, card, em);
    if (boxes) return { items, boxes, tail };
  }
  return fitItems(
    items.toSpliced(
      items.findLastIndex(({ rank }) => rank === lowest),
      1,
    ),
    tailsOf,
    card,
    letters,
  );
}

export interface CardContents {
  readonly count: number | null;
  readonly keys: KeyShape[];
  readonly chips: ChipShape[];
  readonly texts: TextShape[];
}

/** Returns the keys that a card lists by name. If there are many keys, these are only the person's own. */
function namedKeys(serverKeys: ServerKeys, { input }: ShardsSceneRequest): readonly PlacedKey[] {
  const named = serverKeys.keys.filter(
    ({ reason }) => !input.data?.placement?.hasManyKeys || isOwnKey(reason),
  );
  const lost = (input.key?.lost ?? []).filter(
    ({ key, master, isOlder }) =>
      master === serverKeys.name && !isOlder && serverKeys.keys.every((each) => each.key !== key),
  );
  return [
    ...named,
    ...lost.map(({ key }): PlacedKey => ({ key, slot: null, state: 'gone', reason: 'typed' })),
  ];
}

/**
 * Returns the keys without those that a replica's master does not name, so that equal copies look equal. That
 * applies only among many keys, where a card names a selection. Pinned and lost keys always stay.
 */
function asNamedByMaster(
  keys: readonly PlacedKey[],
  server: string,
  pinned: readonly string[],
  request: ShardsSceneRequest,
): readonly PlacedKey[] {
  const { nodes, data } = request.input;
  const replica = nodes.filter(isServer).find(({ name }) => name === server);
  const master = data?.placement?.servers.find(({ name }) => name === replica?.master);
  const card = master && cardOf(master.name, request.layout);
  if (!data?.placement?.hasManyKeys || !replica?.linkUp || !master || !card) return keys;
  const masterKeys = namedKeys(master, request);
  const tailsOf = (shown: readonly CardItem[]) => tailsAfter(shown, masterKeys, master.count, true, request);
  const { items } = fitItems(itemsOf(card, masterKeys, pinned, request), tailsOf, card, request);
  const named = new Set([...pinned, ...items.map(({ key }) => key?.key)]);
  return keys.filter(({ key, state }) => state === 'gone' || named.has(key));
}

function keyAt(node: NodeShape, { key, slot, state, from, to }: PlacedKey, { input }: ShardsSceneRequest) {
  const server = node.name;
  const shard = slot === null ? node.shard : shardAt(input.ring, slot);
  const loss = lossOf(key, server, input);
  return {
    key,
    state,
    from,
    to,
    server,
    shard,
    isLost: loss?.isOlder === false,
    isOlder: loss?.isOlder === true,
  };
}

/** Returns the key chips, the value chip and the count of other keys in a node's card. */
export function cardContents(
  card: NodeCard,
  node: NodeShape,
  pinned: readonly string[],
  request: ShardsSceneRequest,
): CardContents {
  const { input, type } = request;
  const { name: server, label, process } = node;
  const serverKeys = input.data?.placement?.servers.find(({ name }) => name === server);
  if (!serverKeys || process === 'dead') return { count: null, keys: [], chips: [], texts: [] };
  const { count } = serverKeys;
  const ownKeys = namedKeys(serverKeys, request);
  const keys = asNamedByMaster(ownKeys, server, pinned, request);
  const isCountInLabel =
    label?.lines.some(({ text }) => text.endsWith(input.texts.data.keys(count))) ?? false;
  const tailsOf = (shown: readonly CardItem[]) => tailsAfter(shown, ownKeys, count, isCountInLabel, request);
  const { items, boxes, tail } = fitItems(itemsOf(card, keys, pinned, request), tailsOf, card, request);
  const placed = items.map((item, at) => ({ ...item, box: boxes[at] ?? card.keys }));
  const chip = input.key?.chips.find((each) => each.node === server);
  const end = boxes[items.length];
  return {
    count,
    keys: placed.flatMap(({ key, text, box }) =>
      key ? { ...keyAt(node, key, request), text, box, isPinned: pinned.includes(key.key) } : [],
    ),
    chips: placed.flatMap(({ key, text, box }) => {
      if (key || !chip) return [];
      const { differs, isEmpty } = chip;
      return { node: server, text, box, differs, isEmpty, isSource: server === input.key?.master };
    }),
    texts: end
      ? [quietText(`more ${server}`, tail, { x: end.left + 3, y: (end.top + end.bottom) / 2 }, type)]
      : [],
  };
}
