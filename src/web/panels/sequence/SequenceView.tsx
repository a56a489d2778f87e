// Shows the run as a sequence diagram, in place of the stage. Clicking an arrow jumps to the instant of that
// message.
import { useEffect, useMemo, useRef, useState } from 'react';
import { linkName, messageName } from '../../../story/state/selectionNames.ts';
import { shardEntriesOf } from '../../../scene/sequence/drawSequence.ts';
import type { ArrowRow } from '../../../scene/sequence/rows.ts';
import type { SequenceExcerpt } from '../../../scene/sequence/sequence.ts';
import { targetOfSelection } from '../../../story/state/targets.ts';
import { openMenu } from '../../store/page/menu.ts';
import { controls, defaultPanelOf, useStore } from '../../store/index.ts';
import type { RunStores } from '../../store/index.ts';
import { setDrawerOpen } from '../../store/page/drawer.ts';
import { useRunState, useRunStores } from '../../ui/run/runStores.tsx';
import { useIsSlideMode } from '../../ui/browser/slideMode.ts';
import { useWords } from '../../ui/words.tsx';
import { createSequenceDiagram } from '../../view/sequenceDiagram.ts';
import { useSequence } from './useSequence.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import { sequenceTextsOf } from '../../../i18n/lazy/sequence.ts';
import styles from './sequence.css?inline';

addStyles(styles);

/**
 * Returns an instant at which the arrow's message is in flight, and the name by which to select it. For a
 * message held back by a cut, the name is that of its link.
 */
function locateMessage({ messages: [{ from, to, at, arrived, dueAt }] }: ArrowRow): {
  at: number;
  name: string;
} {
  const arrivesAt = arrived?.at ?? dueAt;
  if (arrivesAt === null) return { at, name: linkName(from, to) };
  const name = messageName({ from, to, arrivesAt }, arrived?.rank);
  return { at: Math.max(Math.floor((at + arrivesAt) / 2), arrivesAt - 100), name };
}

/**
 * Calls `leave` once the run has reached `at` and then moves on, or when the run changes. Returns the
 * unsubscribe function.
 */
function onLeaveInstant({ frames, state }: RunStores, at: number, leave: () => void): () => void {
  let isThere = false;
  const stopFrames = frames.subscribe((latest) => {
    if (isThere && (latest.at !== at || latest.playing)) leave();
    isThere ||= latest.at === at && !latest.playing;
  });
  const stopState = state.subscribe((now, before) => {
    const hasActed = now.strip.actions.length !== before.strip.actions.length;
    if (hasActed || now.run?.number !== before.run?.number || (now.playing && !before.playing)) leave();
  });
  return () => {
    stopFrames();
    stopState();
  };
}

/**
 * Handles a click on a lane's header: opens that node's menu. In a lesson it opens Details instead, and in a
 * presented lesson nothing.
 */
function onLaneHeaderClick(name: string, head: Element): void {
  const { opened, presenting } = useStore.getState();
  const frame = head.closest('.stage-frame')?.getBoundingClientRect();
  if (frame && defaultPanelOf(opened?.world) === 'story' && !head.closest('.other-pane')) {
    const { left, bottom } = head.getBoundingClientRect();
    const at = { x: left - frame.left, y: bottom - frame.top };
    return openMenu(targetOfSelection(name) ?? { kind: 'node', name }, at);
  }
  if (presenting) return;
  controls.select(name);
  controls.showPanel('details');
  setDrawerOpen(true);
}

export function SequenceView({ looks, ...excerpt }: SequenceExcerpt & { readonly looks: boolean }) {
  const words = useWords();
  const stores = useRunStores();
  // Jumping back to a clicked message would drop the later rows, so the diagram is frozen until time moves
  // again.
  const [picked, pick] = useState<ArrowRow | null>(null);
  const sequence = useSequence(picked !== null, excerpt);
  const hues = useRunState(({ nodes }) => JSON.stringify(shardEntriesOf(nodes)));
  const shards = useMemo(() => new Map(JSON.parse(hues) as [string, number][]), [hues]);
  const chosenTheme = useRunState(({ settings }) => settings.theme);
  const theme = useIsSlideMode() ? 'slide' : chosenTheme;
  const place = useRef<HTMLDivElement>(null);
  const diagram = useRef<ReturnType<typeof createSequenceDiagram> | null>(null);
  useEffect(() => {
    const made =
      place.current && createSequenceDiagram(place.current, pick, looks ? onLaneHeaderClick : null);
    diagram.current = made;
    return () => made?.destroy();
  }, [looks]);
  useEffect(() => {
    if (!picked) return;
    const { at, name } = locateMessage(picked);
    controls.pause();
    controls.seek(at);
    if (looks) controls.select(name);
    return onLeaveInstant(stores, at, () => pick(null));
  }, [picked, looks, stores]);
  // The sequence is recomputed five times a second but seldom differs, so redraw only when its content
  // changes.
  const content = JSON.stringify([sequence?.lanes ?? [], sequence?.rows ?? []]);
  const drawn = useRef('');
  useEffect(() => {
    const stamp = `${content} ${hues} ${words.language} ${picked?.order} ${theme}`;
    if (stamp === drawn.current) return;
    drawn.current = stamp;
    const input = { shards, words, theme, picked: picked?.order ?? null } as const;
    diagram.current?.update({ ...input, sequence: sequence ?? { lanes: [], rows: [] } });
  }, [content, hues, sequence, shards, words, picked, theme]);
  return (
    <div className="sequence" aria-busy={sequence === null}>
      <div ref={place} className="sequence-diagram" />
      {!sequence?.rows.length && !sequence?.lanes.length && (
        <p className="muted">{sequenceTextsOf(words)[sequence ? 'empty' : 'computing']}</p>
      )}
    </div>
  );
}
