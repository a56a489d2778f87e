// The stage: gives the diagram its place and passes every frame to it, past React. The view decides what it draws.
import { stageMenus, withoutRemoved } from './stageMenus';
import { closeMenu } from '../../store/menu';
import { useEffect, useMemo, useRef, useState } from 'react';
import type { Catalogue, StageTexts } from '../../../i18n';
import { controls, front } from '../../store';
import type { Latest, RunStores, State } from '../../store';
import { useDirection } from '../../store/direction';
import { promptBox } from '../../store/promptBox';
import { ringBeside, rings, setRing } from '../../store/rings';
import { stageInputOf } from '../../store/stageInput';
import { subjectIn, subjects } from '../story/subjects';
import { wantData } from '../../store/wanted';
import { useLater } from '../../ui/part';
import type { StageView } from '../../../scene/stage/view';
import { createDiagram } from '../../view/diagram';
import type { Layout } from '../../../scene/diagram/layout';
import type { StageInput } from '../../../scene/diagram/stage';
import { useRunState, useRunStores } from '../../ui/runStores';
import { isSlide, onSlideChange } from '../../ui/slide';
import { useWords } from '../../ui/words';
import { lookAt } from '../../store/lookAt';
import { withoutDiagnosis } from '../../../scene/diagram/withoutDiagnosis';
import { useStepScene } from '../../store/stepScene';
import { stageKeyOf } from '../../../scene/diagram/stageKey';
import { isRingLayout, ring } from '../../../scene/ring';
import type { StageViewName } from '../../../runs/share/query';

const calmer = matchMedia('(prefers-reduced-motion: reduce)');

export const isReduced = (motion: State['settings']['motion']): boolean =>
  motion === 'reduced' || (motion === 'auto' && calmer.matches);

function inputFrom(
  stores: RunStores,
  latest: Latest,
  words: Catalogue,
  texts: StageTexts,
  generation: number,
): StageInput {
  const now = stores.state.getState();
  const usual = stageInputOf(now, latest, {
    texts,
    generation,
    reducedMotion: isReduced(now.settings.motion),
  });
  const input: StageInput = isSlide() ? { ...usual, settings: { ...usual.settings, theme: 'slide' } } : usual;
  if (now.verdict) return { ...input, whatIf: now.verdict(words).whatIf };
  const key = stageKeyOf(now.as === null ? now.keyView : null, words);
  const largestRing = ringBeside(stores, input.deployment);
  const { only, isBare, hasMesh, showsModulo } = useDirection.getState();
  const covered = stores === front ? promptBox.getState() : null;
  const hidesConditions = useStepScene.getState().isStoryHidden;
  return {
    ...input,
    key,
    only,
    isBare,
    hasMesh,
    showsModulo,
    largestRing,
    covered,
    hidesConditions,
    subject: subjectIn(stores),
  };
}

/** What changes the picture without a new frame. */
const choices = ['selection', 'highlight', 'belief', 'disputed', 'verdict', 'draftKeys', 'settings'] as const;

interface Props {
  readonly looks: boolean;
  readonly name: StageViewName;
  readonly hasField: boolean;
  readonly hasMenus?: boolean;
  /** Boxes beside nodes need the layout, and the node that was pressed. */
  readonly onLayout: (layout: Layout) => void;
  readonly onPress: (name: string | null) => void;
}

/** Between two runs it stays as it was, so that the picture does. */
function useIsSlotted(): boolean {
  const deployment = useRunState(({ run }) => run?.config.deployment);
  const [last, setLast] = useState(deployment ?? 'cluster');
  if (deployment && deployment !== last) setLast(deployment);
  return (deployment ?? last) === 'cluster';
}

/** A bare figure goes from one picture to the next, without the instants on the way. */
const isOnItsWay = ({ state }: RunStores): boolean =>
  useDirection.getState().isBare && state.getState().isJumping;

/** Calls `update` whenever the picture may have changed. Returns the function that ends this. */
function follow(stores: RunStores, update: (latest: Latest, generation: number) => void): () => void {
  const { frames, state } = stores;
  let generation = 0;
  const draw = (latest: Latest | null) => latest && !isOnItsWay(stores) && update(latest, generation);
  const drawAgain = () => draw(frames.current());
  const stops = [
    frames.subscribe((latest) => {
      if (latest.reset) generation++;
      draw(latest);
    }),
    state.subscribe((now, before) => {
      if (now.as !== before.as) generation++; // moving messages belong to another process's view
      if (choices.some((choice) => now[choice] !== before[choice])) drawAgain();
    }),
    rings.subscribe((now, before) => {
      if (now.get(stores) === before.get(stores)) drawAgain(); // the other world's has changed
    }),
    useDirection.subscribe((now, before) => {
      if ((['only', 'isBare', 'hasMesh', 'showsModulo'] as const).some((name) => now[name] !== before[name]))
        drawAgain();
    }),
    onSlideChange(drawAgain),
    promptBox.subscribe(drawAgain),
    subjects.subscribe(drawAgain),
  ];
  return () => stops.forEach((stop) => stop());
}

/** Closes the menu first, since closing it afterwards would clear the selection. */
const selectMessage: typeof lookAt = (message) => {
  closeMenu();
  lookAt(message);
};

function Drawn({ view, looks, hasField, hasMenus, onLayout, onPress }: Props & { readonly view: StageView }) {
  const field = useRef(hasField);
  useEffect(() => void (field.current = hasField));
  const words = useWords();
  const stores = useRunStores();
  const slotted = useIsSlotted();
  const all = slotted ? words.stage : words.slotless.stage;
  const isStoryHidden = useStepScene((step) => step.isStoryHidden);
  const texts = useMemo(() => (isStoryHidden ? withoutDiagnosis(all) : all), [all, isStoryHidden]);
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!place.current) return;
    const diagram = createDiagram(place.current, {
      view,
      onSelect: (name) => {
        closeMenu();
        controls.select(name);
        onPress(name);
      },
      onWanted: (wanted) => wantData(stores, wanted),
      onLayout(layout, { deployment }) {
        onLayout(layout);
        if (isRingLayout(layout)) setRing(stores, { ring: layout.fullRadius, deployment });
      },
      ...(looks && { onMessage: selectMessage }),
      ...(hasMenus && { menus: stageMenus(words, () => onPress(null)) }),
    });
    const stop = follow(stores, (latest, generation) => {
      const input = { ...inputFrom(stores, latest, words, texts, generation), hasField: field.current };
      diagram.update(looks ? withoutRemoved(input) : input);
    });
    return () => {
      stop();
      setRing(stores, null);
      diagram.destroy();
    };
  }, [view, words, texts, stores, looks, hasMenus, onLayout, onPress]);
  return <div ref={place} className="stage" />;
}

let views: Readonly<Record<StageViewName, StageView>> | null = null;
const loadViews = () => import('../../../scene/views').then(({ stageViews }) => (views = stageViews));

/** The other views are loaded when one is first shown. While they cannot be, the ring stands in. */
function Loaded(props: Props) {
  const stores = useRunStores();
  const { value, isMissing } = useLater(loadViews, views);
  useEffect(() => () => wantData(stores, null), [stores]);
  return value || isMissing ? <Drawn {...props} view={value?.[props.name] ?? ring} /> : null;
}

export const Stage = (props: Props) =>
  props.name === ring.name ? <Drawn {...props} view={ring} /> : <Loaded {...props} />;
