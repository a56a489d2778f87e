// The run as a sequence diagram, in the place of the ring. A press on an arrow goes to that message.
import { useEffect, useMemo, useRef, useState } from 'react';
import { linkName, messageName } from '../../../story/state/picked';
import { shardsOf } from '../../../scene/sequence/drawSequence';
import type { Arrow } from '../../../scene/sequence/rows';
import type { Excerpt } from '../../../scene/sequence/sequence';
import { targetOfSelection } from '../../../story/state/targets';
import { closeMenu, openMenu } from '../../store/menu';
import { controls, homeOf, useStore } from '../../store';
import type { RunStores } from '../../store';
import { setDrawer } from '../../store/drawer';
import { useRunState, useRunStores } from '../../ui/runStores';
import { useIsSlide } from '../../ui/slide';
import { useWords } from '../../ui/words';
import { createSequenceDiagram } from '../../view/sequence';
import { useSequence } from './useSequence';

/** The instant at which the message is on the wire, and its name there. What a cut holds back is shown with its link. */
function placeOf({ messages: [{ from, to, at, arrived, dueAt }] }: Arrow): { at: number; name: string } {
  const arrivesAt = arrived?.at ?? dueAt;
  if (arrivesAt === null) return { at, name: linkName(from, to) };
  const name = messageName({ from, to, arrivesAt }, arrived?.rank);
  return { at: Math.max(Math.floor((at + arrivesAt) / 2), arrivesAt - 100), name };
}

/** Calls back when time moves on from `at`, or the run changes. */
function onLeaving({ frames, state }: RunStores, at: number, leave: () => void): () => void {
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

/** In a lesson, its details stand in for the menu. A slide has no details. */
function pressHead(name: string, head: Element): void {
  const { opened, presenting } = useStore.getState();
  const frame = head.closest('.stage-frame')?.getBoundingClientRect();
  if (frame && homeOf(opened?.world) === 'story' && !head.closest('.other-pane')) {
    const { left, bottom } = head.getBoundingClientRect();
    const at = { x: left - frame.left, y: bottom - frame.top };
    return openMenu(targetOfSelection(name) ?? { kind: 'node', name }, at);
  }
  if (presenting) return;
  controls.select(name);
  controls.show('details');
  setDrawer(true);
}

export function SequenceView({ looks, ...excerpt }: Excerpt & { readonly looks: boolean }) {
  const words = useWords();
  const stores = useRunStores();
  // Going back to a message would fold the diagram up. So it stays, until time moves again.
  const [picked, pick] = useState<Arrow | null>(null);
  const sequence = useSequence(picked !== null, excerpt);
  const hues = useRunState(({ nodes }) => JSON.stringify(shardsOf(nodes)));
  const shards = useMemo(() => new Map(JSON.parse(hues) as [string, number][]), [hues]);
  const chosenTheme = useRunState(({ settings }) => settings.theme);
  const theme = useIsSlide() ? 'slide' : chosenTheme;
  const place = useRef<HTMLDivElement>(null);
  const diagram = useRef<ReturnType<typeof createSequenceDiagram> | null>(null);
  useEffect(() => {
    const made = place.current && createSequenceDiagram(place.current, pick, looks ? pressHead : null);
    diagram.current = made;
    return () => made?.destroy();
  }, [looks]);
  useEffect(() => {
    if (!picked) return;
    const { at, name } = placeOf(picked);
    controls.pause();
    controls.seek(at);
    if (looks) controls.select(name);
    return onLeaving(stores, at, () => pick(null));
  }, [picked, looks, stores]);
  // It is asked for five times a second, and seldom differs.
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
      <div ref={place} className="sequence-diagram" onPointerDownCapture={closeMenu} />
      {!sequence?.rows.length && !sequence?.lanes.length && (
        <p className="muted">{words.sequence[sequence ? 'empty' : 'computing']}</p>
      )}
    </div>
  );
}
