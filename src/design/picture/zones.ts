// Draws the zones of a design with their pieces. Pure.
import { addElement, addText, textWidth } from '../../figures/comparison/sheet.ts';
import type { Place } from '../../figures/comparison/sheet.ts';
import type { VirtualSvgElement } from '../../scene/draw/virtualSvg.ts';
import { MAX_SERVERS_AS_PIECES, occupiedZones, piecesWith, serverCount } from '../design.ts';
import type { Design, Piece } from '../design.ts';
import { mastersOf } from '../replicas.ts';
import {
  CROWN_PATH,
  MASTER_RADIUS,
  MAX_NAME_INSIDE,
  REPLICA_RADIUS,
  SENTINEL_PATH,
  shardColour,
} from '../shapes.ts';
import type { DesignTexts } from '../texts/types.ts';

const GAP = 10;
const CAPTION = { size: 14, colour: 'quiet', isCentred: true };
const MIN_PIECE_WIDTH = 60;
/** The px of a piece's picture above its centre, and below it. */
const [ABOVE, BELOW] = [44, 27];

/** Returns the column of an occupied zone. An empty zone has no box, so it is not drawn. */
export function columnOf(design: Design, zone: string, { x, y, width }: Place): Place {
  const zones = occupiedZones(design);
  const step = (width + GAP) / zones.length;
  return { x: x + zones.indexOf(zone) * step, y, width: step - GAP };
}

export const addFrame = (sheet: VirtualSvgElement, place: Place, height: number, colour = 'hairline') =>
  addElement(sheet, 'rect', { ...place, height, rx: 12, fill: 'none', stroke: `var(--hs-${colour})` });

function drawIcon(
  sheet: VirtualSvgElement,
  { name, role }: Piece,
  colour: string,
  x: number,
  y: number,
): void {
  const icon = addElement(sheet, 'g', { transform: `translate(${x} ${y})` });
  const outline = { fill: 'var(--hs-surface)', stroke: colour, 'stroke-width': 3 };
  if (role === 'sentinel')
    addElement(icon, 'path', { ...outline, d: SENTINEL_PATH, stroke: 'var(--hs-quiet)', 'stroke-width': 2 });
  else if (role === 'replica') addElement(icon, 'circle', { ...outline, r: REPLICA_RADIUS });
  else {
    addElement(icon, 'circle', { r: MASTER_RADIUS, fill: colour });
    addElement(icon, 'path', { d: CROWN_PATH, fill: colour });
  }
  if (name.length > MAX_NAME_INSIDE) return;
  const style = { size: 16, isStrong: true, isCentred: true, colour: role === 'master' ? 'on-shard' : 'ink' };
  addText(icon, name, { x: -40, y: -10.5, width: 80 }, style);
}

/** Draws the pieces of one zone in rows, and returns the y below them. */
function drawPieces(
  sheet: VirtualSvgElement,
  design: Design,
  zone: string,
  place: Place,
  { board }: DesignTexts,
): number {
  const masters = piecesWith(design, 'master').map(({ name }) => name);
  const masterOf = mastersOf(design);
  const pieces = design.pieces.filter((piece) => piece.zone === zone);
  function captionsOf({ name, role }: Piece): readonly string[] {
    const master = masters.length > 1 && masterOf.get(name);
    return [
      ...(name.length > MAX_NAME_INSIDE ? [name] : []),
      ...(master ? board.replicaOf(master) : [board.roles[role]]),
    ];
  }
  const widest = Math.max(
    MIN_PIECE_WIDTH,
    ...pieces.flatMap(captionsOf).map((text) => textWidth(text, CAPTION) + 6),
  );
  const perRow = Math.max(1, Math.floor(place.width / widest));
  let top = place.y;
  for (let first = 0; first < pieces.length; first += perRow) {
    const row = pieces.slice(first, first + perRow);
    const [width, y] = [place.width / row.length, top + ABOVE];
    const bottoms = row.map((piece, index) => {
      const x = place.x + index * width;
      drawIcon(
        sheet,
        piece,
        shardColour(masters.indexOf(masterOf.get(piece.name) ?? piece.name)),
        x + width / 2,
        y,
      );
      return captionsOf(piece).reduce(
        (below, text) => addText(sheet, text, { x, y: below, width }, CAPTION),
        y + BELOW,
      );
    });
    top = Math.max(...bottoms);
  }
  return top;
}

/** Draws what the zones hold, and returns the y below the fullest. `drawZoneFrames` follows. */
export function drawZones(
  sheet: VirtualSvgElement,
  design: Design,
  place: Place,
  texts: DesignTexts,
): number {
  const bottoms = occupiedZones(design).map((zone) => {
    const { x, y, width } = columnOf(design, zone, place);
    const name = { x: x + 12, y: y + 8, width: width - 24 };
    const inside = { x, y: addText(sheet, texts.zone(zone), name, { size: 15, colour: 'quiet' }), width };
    if (serverCount(design) <= MAX_SERVERS_AS_PIECES) return drawPieces(sheet, design, zone, inside, texts);
    const servers = design.pieces.filter((piece) => piece.zone === zone && piece.role !== 'sentinel').length;
    return addText(
      sheet,
      texts.board.servers(servers),
      { ...inside, y: inside.y + 8 },
      { size: 18, isCentred: true },
    );
  });
  return Math.max(...bottoms) + GAP;
}

export function drawZoneFrames(sheet: VirtualSvgElement, design: Design, place: Place, bottom: number): void {
  for (const zone of occupiedZones(design)) addFrame(sheet, columnOf(design, zone, place), bottom - place.y);
}
