// Lays out a client's card for every view: its name, its command, the reply and its slot table. With little
// room, shorter texts are used and parts are dropped. Pure.
import { isWorkloadName, shownName } from '../../engine/names.ts';
import { requestDetailOf, masterLookupPattern } from '../diagram/requestRays.ts';
import type { Point } from '../diagram/geometry.ts';
import { displayName } from '../diagram/abbreviations.ts';
import type { ClientLine, ClientShape, SlotTableCell, Tone } from '../diagram/shapes.ts';
import type { StageInput } from '../diagram/input.ts';
import type { Typography } from '../diagram/fontSizes.ts';
import { valueText } from '../../story/commands/text.ts';
import type { ClientContent } from './chooseClients.ts';
import { commandWordings, masterNamedInReply } from './commandWordings.ts';
import { centredBox } from '../diagram/geometry.ts';
import { sum } from '../../runs/lists.ts';

export interface CardRequest extends Typography {
  readonly input: StageInput;
}

/** The maximum size of a card in px, and options for its layout. */
export interface CardLimits {
  readonly width: number;
  readonly height: number;
  /**
   * Whether texts share a line wherever they fit. By default they share one only if the card would be too
   * high.
   */
  readonly isInline?: boolean;
  /** Whether to leave out the key's slot, because the view shows it elsewhere. */
  readonly omitsSlot?: boolean;
  /** Whether the card may exceed `width` by up to 1 em, so that a text which fills it keeps a margin. */
  readonly growsForMargin?: boolean;
}

type CardText = Pick<ClientLine, 'kind' | 'text' | 'tone'>;
type CardItem = (CardText | { readonly kind: 'table' }) & { readonly width: number };

export interface ClientCard {
  readonly content: ClientContent;
  readonly rows: readonly (readonly CardItem[])[];
  readonly width: number;
  readonly height: number;
}

/** The card's spacings, in em of the monospaced font. */
const spacing = {
  line: 1.3,
  table: 1.7,
  gap: 0.75,
  side: 0.8,
  above: 0.35,
  cell: 0.6,
  padlock: 1.4,
} as const;
const facesByKind = { name: 'strong', command: 'mono', reply: 'mono', detail: 'plain' } as const;

const cardTexts = (kind: CardText['kind'], tone: Tone, ...texts: readonly string[]): CardText[] =>
  texts.flatMap((text) => (text ? { kind, text, tone } : []));

const cellWidth = ({ text }: SlotTableCell, { type, measure }: Typography): number =>
  measure(text, 'strong', type.mono) + type.mono * spacing.cell;
const rowWidth = (row: readonly CardItem[], em: number): number =>
  sum(row.map(({ width }) => width)) + (row.length - 1) * spacing.gap * em;
const rowHeight = (row: readonly CardItem[], em: number): number =>
  em * (row.some(({ kind }) => kind === 'table') ? spacing.table : spacing.line);

/** Returns the clients whose last command took a lock that they still count on. */
export const lockHoldersIn = ({ clientDetails = [], at }: StageInput) =>
  clientDetails.filter(({ last }) => at < (last?.lockedUntil ?? 0));

/**
 * Returns the colour of a client's padlock, or null if its last command holds no lock. It is red while another
 * client holds the same lock.
 */
function padlockToneOf(client: string | null, input: StageInput): Tone | null {
  const holders = lockHoldersIn(input);
  const key = holders.find(({ name }) => name === client)?.last?.key;
  if (key === undefined) return null;
  return holders.filter(({ last }) => last?.key === key).length > 1 ? 'failed' : 'agreed';
}

/**
 * Returns the alternative texts for a command's outcome (a reply, a failure or a delivered message), the
 * longest first.
 */
function outcomeWordings({ command, delivery, namesServer }: ClientContent, input: StageInput): CardText[][] {
  const { texts } = input;
  if (delivery) {
    const quoted = [20, 8].map((maxLength) =>
      valueText({ type: 'string', elements: [[delivery.message]], count: 1 }, maxLength),
    );
    return [...quoted.map((text) => texts.clients.gets(text)), ...quoted].map((text) =>
      cardTexts('reply', 'agreed', text),
    );
  }
  if (!command) return [];
  const { kind, text, tone } = requestDetailOf(command, texts);
  const hasDetail = kind !== 'slot' && kind !== 'program' && text !== '';
  const details = hasDetail
    ? [[text], text.split(/ (?=\S+$)/)].map((lines) => cardTexts('detail', tone, ...lines))
    : [];
  const hop = command.hops.at(-1);
  if (hop?.how !== 'ok' || hop.answer.endsWith('…')) return details;
  const answer = masterLookupPattern.test(command.text) ? masterNamedInReply(hop, input) : hop.answer;
  const short = answer.replace('(integer) ', '');
  const replies = [
    ...(namesServer ? [texts.clients.from(short, displayName(hop.to))] : []),
    answer,
    short,
  ].map((each) => cardTexts('reply', each.startsWith('(nil)') ? 'ink' : 'agreed', `→ ${each}`));
  return hasDetail
    ? [...details.flatMap((detail) => replies.map((reply) => [...detail, ...reply])), ...details]
    : replies;
}

/**
 * Yields the alternative contents between the card's name and its table, the best first. The outcome matters
 * more than the key, and the key more than its slot.
 */
function* bodyWordings(content: ClientContent, omitsSlot: boolean, input: StageInput): Generator<CardText[]> {
  const { command } = content;
  const commands = (command ? commandWordings(command) : []).map((parts) =>
    cardTexts('command', 'ink', ...parts),
  );
  const outcomes = outcomeWordings(content, input);
  const detail = command && requestDetailOf(command, input.texts);
  const slot = detail?.kind === 'slot' && !omitsSlot ? cardTexts('detail', 'quiet', detail.text) : [];
  // For a real program, the key matters more than an ordinary reply.
  const isRealProgram = detail?.kind === 'program';
  for (const endings of isRealProgram ? [[...outcomes, []]] : [outcomes, [[]]]) {
    for (const each of commands)
      for (const ending of endings) {
        if (slot.length > 0) yield [...each, ...slot, ...ending];
        yield [...each, ...ending];
      }
    if (content.delivery) yield* endings;
  }
}

function wrapIntoRows(items: readonly CardItem[], width: number, em: number): CardItem[][] {
  const rows: CardItem[][] = [];
  for (const item of items) {
    const row = rows.at(-1);
    if (row && rowWidth([...row, item], em) <= width) row.push(item);
    else rows.push([item]);
  }
  return rows;
}

/** Chooses the fullest texts for a client's card that fit the limits, and arranges them in rows. */
export function fitCard(content: ClientContent, room: CardLimits, request: CardRequest): ClientCard {
  const { input, type, measure } = request;
  const showsCommand = content.command !== null && !content.hidesCommand;
  const em = type.mono;
  const innerWidth = room.width - 4;
  const itemsOf = (all: readonly CardText[]): CardItem[] =>
    all.map((each) => ({ ...each, width: measure(each.text, facesByKind[each.kind], em) }));
  const heightOf = (rows: ClientCard['rows']): number => sum(rows.map((row) => rowHeight(row, em)));
  const fits = (rows: ClientCard['rows']): boolean =>
    heightOf(rows) <= room.height - 2 && rows.every((row) => rowWidth(row, em) <= innerWidth);
  const widthOf = (rows: ClientCard['rows']): number => {
    const textWidth = Math.max(em, ...rows.map((row) => rowWidth(row, em)));
    const maxWidth = room.growsForMargin ? Math.max(room.width, textWidth + em) : room.width;
    return Math.min(maxWidth, textWidth + 2 * spacing.side * em);
  };
  const cardOf = (rows: ClientCard['rows']): ClientCard => ({
    content,
    rows,
    width: widthOf(rows),
    height: Math.min(room.height, Math.max(em * 2.3, heightOf(rows) + 2 * spacing.above * em)),
  });
  const indent = padlockToneOf(content.name, input) ? spacing.padlock * em : 0;
  const names = content.labels.map((lines) =>
    itemsOf(cardTexts('name', 'ink', ...lines)).map((item) => ({ ...item, width: item.width + indent })),
  );
  const name = names.find((items) => fits(items.map((item) => [item]))) ?? [];
  const table: CardItem = {
    kind: 'table',
    width: sum(content.table.map((cell) => cellWidth(cell, request))),
  };
  const titledTable = [...itemsOf(cardTexts('detail', 'quiet', input.texts.clients.table)), table];
  for (const tails of content.table.length > 0 ? [[titledTable, [table]], [[]]] : [[[]]]) {
    const omitsSlot =
      room.omitsSlot === true ||
      content.namesServer ||
      tails.length > 1 ||
      input.subject?.isAboutSlots === false;
    const bodies = content.hidesCommand ? [] : bodyWordings(content, omitsSlot, input);
    for (const body of [...bodies, ...(showsCommand ? [] : [[]])])
      for (const tail of tails) {
        const head = [...name, ...itemsOf(body)];
        const wrap = (items: readonly CardItem[]) => wrapIntoRows(items, innerWidth - em / 2, em);
        const stacked = room.isInline ? [] : [[...head, ...tail].map((item) => [item])];
        const rows = [...stacked, [...wrap(head), ...wrap(tail)], wrap([...head, ...tail])].find(fits);
        if (rows) return cardOf(rows);
      }
  }
  return cardOf(name.map((item) => [item]));
}

/**
 * Positions the cells of a slot table around a centre. Each cell gets the width of its text, and the rest is
 * shared in proportion to the slots.
 */
function placeTableCells(
  table: readonly SlotTableCell[],
  { x, y }: Point,
  width: number,
  request: CardRequest,
): ClientShape['table'] {
  const spare = width - sum(table.map((cell) => cellWidth(cell, request)));
  const slots = (table.at(-1)?.last ?? 0) + 1;
  const half = request.type.mono * 0.7;
  let right = x - width / 2;
  return table.map((cell) => {
    const left = right;
    right += cellWidth(cell, request) + (spare * (cell.last + 1 - cell.first)) / slots;
    return { ...cell, box: { left: left + 1, right: right - 1, top: y - half, bottom: y + half } };
  });
}

/** Returns the shape of a fitted card, centred at `middle`. */
export function placeCard(
  { content, rows, width, height }: ClientCard,
  middle: Point,
  request: CardRequest,
): ClientShape {
  const { texts, selection, playing, data } = request.input;
  const { name } = content;
  const em = request.type.mono;
  const tone = padlockToneOf(name, request.input);
  let padlock: ClientShape['padlock'];
  const lines: ClientLine[] = [];
  const table: ClientShape['table'][number][] = [];
  let top = middle.y - sum(rows.map((row) => rowHeight(row, em))) / 2;
  for (const row of rows) {
    const y = top + rowHeight(row, em) / 2;
    const spare =
      row.at(-1)?.kind === 'table' ? Math.max(0, width - 2 * spacing.side * em - rowWidth(row, em)) : 0;
    let left = middle.x - (rowWidth(row, em) + spare) / 2;
    for (const { width: itemWidth, ...item } of row) {
      if (item.kind === 'table')
        table.push(
          ...placeTableCells(
            content.table,
            { x: left + (itemWidth + spare) / 2, y },
            itemWidth + spare,
            request,
          ),
        );
      else if (item.kind === 'name' && tone) {
        padlock ??= { x: left + em / 2, y, tone };
        lines.push({ ...item, x: left + (itemWidth + spacing.padlock * em) / 2, y });
      } else lines.push({ ...item, x: left + itemWidth / 2, y });
      left += itemWidth + spacing.gap * em;
    }
    top += rowHeight(row, em);
  }
  const spokenTexts = [
    ...lines.map(({ text }) => text),
    ...(padlock ? [texts.clients.holdsLock] : []),
    ...table.map(({ first, last, text }) => `${first}–${last} ${text}`),
  ];
  return {
    name,
    names: name === null ? [] : [name],
    spoken: data?.app && isWorkloadName(name ?? '') ? texts.clients.app : texts.client(shownName(name ?? '')),
    described: playing ? (spokenTexts[0] ?? '') : spokenTexts.join(', '),
    selected: name !== null && selection === name,
    box: centredBox(middle, width, height),
    lines,
    table,
    ...(padlock && { padlock }),
  };
}
