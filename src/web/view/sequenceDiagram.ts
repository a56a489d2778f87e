// The interactive sequence diagram on a page. It fills its container and scrolls when it must, and its arrows
// are buttons.
// Boundary: owns its container's content. Screen readers get the rows as a list of sentences.
import { select } from 'd3';
import type { Selection } from 'd3';
import type { Catalogue } from '../../i18n/index.ts';
import { sequenceTextsOf } from '../../i18n/lazy/sequence.ts';
import type { StageTheme } from '../../scene/diagram/input.ts';
import { fontSizesFor } from '../../scene/diagram/fontSizes.ts';
import { drawSequenceHeads, drawSequenceRows, extraLabelHeight } from '../../scene/sequence/drawSequence.ts';
import type { ShardByServer } from '../../scene/sequence/drawSequence.ts';
import { layOutSequence } from '../../scene/sequence/layout.ts';
import type { LaneShape, RowShape, SequenceLayout } from '../../scene/sequence/layout.ts';
import type { ArrowRow } from '../../scene/sequence/rows.ts';
import type { Sequence } from '../../scene/sequence/sequence.ts';
import { targetOfSelection } from '../../story/state/targets.ts';
import { canvasMeasure } from './measure.ts';

export interface SequenceInput {
  readonly sequence: Sequence;
  readonly shards: ShardByServer;
  readonly words: Catalogue;
  /** The `order` field of the row whose arrow was pressed, or null. The rows after it are drawn faint. */
  readonly picked: number | null;
  readonly theme: StageTheme;
}

interface SequenceDiagram {
  update(input: SequenceInput): void;
  destroy(): void;
}

type Rows = ReturnType<typeof drawSequenceRows>;

type OnSelect = (process: string, head: Element) => void;

const BUTTON = '[role="button"]';

/**
 * Handles a key on an arrow's button. All arrows are one tab stop: Up, Down, Home and End move the focus, and
 * Enter or Space presses.
 */
function onKey(event: KeyboardEvent, press: () => void): void {
  const current = event.currentTarget as SVGElement;
  const buttons = [...(current.ownerSVGElement?.querySelectorAll<SVGElement>(BUTTON) ?? [])];
  const at = buttons.indexOf(current);
  const next = {
    ArrowUp: buttons[at - 1] ?? current,
    ArrowDown: buttons[at + 1] ?? current,
    Home: buttons[0],
    End: buttons.at(-1),
  }[event.key];
  if (next) {
    current.tabIndex = -1;
    next.tabIndex = 0;
    next.focus();
  } else if (event.key === 'Enter' || event.key === ' ') press();
  else return;
  event.preventDefault();
}

function addArrowButtons(
  rows: Rows,
  { rowHeight, fontSize }: SequenceLayout,
  tabStopOrder: number | null,
  onPress: (arrow: ArrowRow) => void,
) {
  const press = ({ row }: RowShape): void => (row.type === 'arrow' ? onPress(row) : undefined);
  const arrows = rows.filter(({ row }) => row.type === 'arrow');
  const first = arrows.data().find(({ row }) => row.order === tabStopOrder) ?? arrows.data()[0];
  const top = (shape: RowShape): number =>
    shape.y - extraLabelHeight(shape, fontSize) - (shape.lines.length === 0 ? 0.2 : 0.75) * rowHeight;
  const left = ({ x, endX, labelX, labelWidth }: RowShape): number =>
    Math.min(x, endX, labelX - labelWidth / 2) - 4;
  rows
    .filter(({ row }) => row.type !== 'arrow')
    .append('rect')
    .attr('role', 'img')
    .attr('class', 'hs-row-spoken')
    .attr('y', ({ y }) => y)
    .attr('width', 1)
    .attr('height', 1)
    .attr('aria-label', ({ sentence }) => sentence);
  return arrows
    .append('rect')
    .attr('class', 'hs-row-button')
    .attr('role', 'button')
    .attr('aria-label', ({ sentence }) => sentence)
    .attr('tabindex', (shape) => (shape === first ? 0 : -1))
    .attr('x', left)
    .attr('y', top)
    .attr('rx', 6)
    .attr(
      'width',
      (shape) => Math.max(shape.x, shape.endX, shape.labelX + shape.labelWidth / 2) + 4 - left(shape),
    )
    .attr('height', (shape) => shape.y + 0.25 * rowHeight - top(shape))
    .on('click', (_, shape) => press(shape))
    .on('keydown', (event: KeyboardEvent, shape) => onKey(event, () => press(shape)));
}

function addHeadButtons(
  heads: ReturnType<typeof drawSequenceHeads>,
  onSelect: OnSelect,
  focused?: string | null,
): void {
  heads
    .filter(
      ({ lane }) => lane.kind === 'server' || lane.kind === 'sentinel' || targetOfSelection(lane.id) !== null,
    )
    .attr('role', 'button')
    .attr('tabindex', 0)
    .on('click', (event: MouseEvent, { lane }) => onSelect(lane.id, event.currentTarget as Element))
    .on('keydown', (event: KeyboardEvent, { lane }) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      onSelect(lane.id, event.currentTarget as Element);
    })
    .filter(({ label }) => label === focused)
    .node()
    ?.focus({ preventScroll: true });
}

function markRows(rows: Rows, picked: number | null): Rows {
  rows.selectAll('text').attr('aria-hidden', 'true');
  return rows
    .attr('role', 'listitem')
    .attr('data-picked', ({ row }) => row.order === picked)
    .attr('data-later', ({ row }) => picked !== null && row.order > picked);
}

/** Updates the sticky lane heads, so that they show each process's state at the top of the visible rows. */
function updateHeadStates(
  heads: Selection<SVGSVGElement, unknown, null, undefined>,
  scrollTop: number,
): void {
  heads
    .attr('data-scrolled', scrollTop > 0)
    .selectAll<SVGGElement, LaneShape>('.hs-lane-head')
    .attr('data-state', ({ parts, state }) => parts.find(({ to }) => to > scrollTop)?.state ?? state);
}

const fontSizeAt = (width: number, theme: StageTheme): number =>
  fontSizesFor(width, theme).least ??
  (width < 560 ? 12 : width < 1100 ? 13 : 15) * (theme === 'projector' ? 1.25 : 1);

/** Calls `draw` in the animation frame after each resize. Returns a function that stops this. */
function observeResize(container: HTMLElement, draw: () => void): () => void {
  let animationRequest = 0;
  const observer = new ResizeObserver(() => {
    cancelAnimationFrame(animationRequest);
    animationRequest = requestAnimationFrame(draw);
  });
  observer.observe(container);
  return () => {
    observer.disconnect();
    cancelAnimationFrame(animationRequest);
  };
}

export function createSequenceDiagram(
  container: HTMLElement,
  onPress: (arrow: ArrowRow) => void,
  onSelect: OnSelect | null,
): SequenceDiagram {
  const heads = select(container).append('svg').attr('class', 'hs-sequence-heads');
  const body = select(container).append('svg').attr('role', 'list');
  const measure = canvasMeasure(container);
  let latestInput: SequenceInput | null = null;
  let lastHeight = 0;
  function draw(): void {
    if (!latestInput) return;
    const { sequence, shards, words, picked, theme } = latestInput;
    const { clientWidth: width, clientHeight: height, scrollTop, scrollHeight } = container;
    if (width === 0) return;
    const focused = body.select<SVGElement>(':focus');
    const focusedOrder = focused.empty() ? null : (focused.datum() as RowShape).row.order;
    const focusedHead = heads.select<SVGElement>(':focus').node()?.textContent;
    const layout = layOutSequence(
      sequence,
      { width, height, measure, fontSize: fontSizeAt(width, theme) },
      words,
    );
    for (const svg of [heads, body]) svg.attr('width', layout.width).selectChildren().remove();
    const headGroups = drawSequenceHeads(heads.attr('height', layout.headHeight).append('g'), layout, shards);
    if (onSelect) addHeadButtons(headGroups, onSelect, focusedHead);
    else heads.attr('aria-hidden', 'true');
    body.attr('height', layout.height - layout.headHeight).attr('aria-label', sequenceTextsOf(words).name);
    const rows = markRows(drawSequenceRows(body.append('g'), layout, shards), picked);
    const buttons = addArrowButtons(rows, layout, focusedOrder ?? picked, onPress);
    buttons
      .filter(({ row }) => row.order === focusedOrder)
      .node()
      ?.focus({ preventScroll: true });
    // Scroll along with the newest row, unless the reader has scrolled up, or picked or focused an arrow.
    const sticksToEnd =
      picked === null &&
      focusedOrder === null &&
      scrollTop + Math.max(height, lastHeight) >= scrollHeight - 30;
    lastHeight = height;
    container.scrollTop = sticksToEnd ? container.scrollHeight : scrollTop;
    followScroll();
  }
  const followScroll = (): void => updateHeadStates(heads, container.scrollTop);
  container.addEventListener('scroll', followScroll);
  const stopObserving = observeResize(container, draw);
  return {
    update(input) {
      latestInput = input;
      draw();
    },
    destroy() {
      stopObserving();
      container.removeEventListener('scroll', followScroll);
      container.replaceChildren();
    },
  };
}
