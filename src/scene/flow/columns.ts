// Computes Flow's columns from left to right: clients, lanes for lines, nodes, labels, tiles and captions. Pure.
import { isClientName, isNamedClient, shownName } from '../../engine/names.ts';
import { sum } from '../../runs/lists.ts';
import { keyText, truncateInMiddle } from '../../story/commands/text.ts';
import { clamp } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import type { StageInput } from '../diagram/input.ts';
import type { ViewLayoutRequest } from '../diagram/layout.ts';
import type { FlowSizes } from './layoutTypes.ts';
import { hasOpenEnd } from './plan.ts';
import type { FlowPlan } from './plan.ts';
import { countWrites } from './tileGrid.ts';
import { tileWidthFor } from './tileScale.ts';

/** A strip has room for `least` square tiles before the picture is scaled up, and for at most `most`. */
const TILES_PER_STRIP = { least: 8, most: 14, step: 4 };
/** The least width of a strip with its caption. */
const MIN_STRIP_EM = 14;
/** The width of a picture with narrow rows. */
const NARROW_PICTURE_EM = { natural: 28, most: 34 };
/** A text as long as the value for which a tile has room while a key is followed. */
const USUAL_VALUE = ' "value"';
/** A client's card shows at most this many letters of its name. */
const MAX_NAME_LETTERS = 20;

/** Returns the names that an author has given to clients, in a transcript or with CLIENT SETNAME. */
export const givenNames = ({ processes, clientDetails = [] }: StageInput): string[] =>
  [
    ...processes.filter(isNamedClient).map(shownName),
    ...clientDetails.flatMap(({ name, label }) => (label && isClientName(name) ? label : [])),
  ].toSorted();

/**
 * Returns the least and the most length of the strips, in em. A figure without a workload reserves room only for
 * the writes that its author has made, in steps, so that most writes move nothing.
 */
function stripLengths({ form, tile }: FlowPlan, request: ViewLayoutRequest): readonly [number, number] {
  const { data, texts, key } = request.input;
  const { least, most, step } = TILES_PER_STRIP;
  const square = tile * 1.15;
  if (hasOpenEnd(request.input) || data?.disk) return [least * square, Math.max(24, most * square)];
  const { rows = [], longestKey = '', hasInitialKeys = false } = data?.tiles ?? {};
  const lengthOf = (text: string): number =>
    Math.max(square, tileWidthFor(text, request) / request.type.facts + square / 4);
  const writes = Math.max(1, ...rows.map(({ tiles }) => countWrites(tiles)));
  const head = hasInitialKeys ? 2 * lengthOf(texts.flow.initial[0] ?? '') : 0;
  const count = Math.ceil(writes / step) * step;
  const length = Math.max(
    MIN_STRIP_EM,
    head + count * lengthOf(keyText(longestKey) + (key ? USUAL_VALUE : '')) + 1,
  );
  // Narrow rows have the whole width anyway, so a longer key does not change their scale.
  return [form === 'wide' ? length : Math.max(MIN_STRIP_EM, count * square + 2), length];
}

/** Returns the widths of the columns, and the natural width of the picture, in em. `room` is the stage's width. */
export function columnWidths(plan: FlowPlan, room: number, request: ViewLayoutRequest) {
  const { input, type, measure } = request;
  const isCluster = input.deployment === 'cluster';
  const node = 2.2 * plan.radius + 0.45;
  const [least, most] = stripLengths(plan, request);
  if (plan.form !== 'wide') {
    const lanes = plan.client === 0 ? 1.6 : isCluster && room > 24 ? 3.9 : 2.7;
    return {
      client: 0,
      lanes,
      node,
      label: 0,
      chip: 0,
      caption: 0,
      most: NARROW_PICTURE_EM.most,
      natural: Math.min(NARROW_PICTURE_EM.natural, lanes + node + least),
    };
  }
  const between = (narrow: number, wide: number): number =>
    narrow + (wide - narrow) * clamp(0, (room - 44) / 20, 1);
  const names = [
    input.texts.flow.clients,
    ...givenNames(input).map((name) => truncateInMiddle(name, MAX_NAME_LETTERS)),
  ];
  const word = Math.max(...names.map((name) => measure(name, 'strong', type.mono))) / type.facts + 1;
  const widths = {
    client: clamp(between(5, 6.4), word, between(9, 20)),
    lanes: between(4.6, 6.4) + (isCluster ? 2.6 : 0),
    node,
    label: between(10.4, 12),
    chip: input.key && !plan.hasCaptionLine ? between(5.5, 8) : 0,
    caption: plan.hasCaptionLine ? 0 : between(7.5, 11),
  };
  const fixed = sum(Object.values(widths));
  return { ...widths, most: fixed + most, natural: fixed + least };
}

/** Returns the columns in px, centred on the stage. `em` is that of the scaled picture. */
export function placeColumns(
  plan: FlowPlan,
  widths: ReturnType<typeof columnWidths>,
  stage: Box,
  em: number,
  leastRadius: number,
): FlowSizes {
  const { form, hasCaptionLine, labelLines } = plan;
  const isWide = form === 'wide';
  const inset = Math.max(0, stage.right - stage.left - widths.most * em) / 2;
  const [left, right] = [stage.left + inset, stage.right - inset];
  const edge = left + (widths.client + widths.lanes) * em;
  const label = edge + widths.node * em;
  const tile = Math.round(plan.tile * em);
  const messages = (isWide ? [0.45, 0.8] : [0.5]).map((share) => edge - share * widths.lanes * em);
  return {
    form,
    isWide,
    hasCaptionLine,
    labelLines,
    left,
    right,
    client: widths.client * em,
    lanes: { link: edge - 0.9 * em, outer: isWide ? edge - 1.7 * em : left + 0.55 * em, messages },
    node: edge + plan.radius * em,
    master: plan.radius * em,
    replica: Math.max(plan.radius * 0.85, leastRadius) * em,
    label,
    chip: widths.chip > 0 ? label + widths.label * em : null,
    strip: form === 'stacked' ? edge : label + (widths.label + widths.chip) * em,
    stripEnd: right - widths.caption * em,
    tile,
    gap: Math.round(clamp(3, tile / 7, 8)),
  };
}
