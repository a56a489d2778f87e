// The picture of a tour: Flow or the ring with few words. Nothing in it can be pressed.
import { useEffect, useMemo, useRef } from 'react';
import { stageKeyOf } from '../../../scene/key/stageKey';
import { plainFlow } from '../../../scene/plain';
import { plainWords } from '../../../scene/plain/words';
import { frames, front, useStore } from '../../store';
import type { Latest } from '../../store';
import { stageInputOf } from '../../store/stageInput';
import { subjectIn, subjects } from '../story/subjects';
import { wantTiles } from '../../store/tiles';
import { isSlide } from '../../ui/slide';
import { useWords } from '../../ui/words';
import { createDiagram } from '../../view/diagram';
import { isReduced } from '../scene/Stage';
import { ring } from '../../../scene/ring';

export function TourStage({ deployment }: { readonly deployment: string }) {
  const words = useWords();
  const isRing = deployment === 'cluster';
  const texts = useMemo(
    () => plainWords(isRing ? words.stage : words.slotless.stage, words.tour, deployment === 'standalone'),
    [words, isRing, deployment],
  );
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!place.current) return;
    const diagram = createDiagram(place.current, {
      view: isRing ? ring : plainFlow,
      onSelect: () => undefined,
      onTiles: (wanted) => wantTiles(front, wanted),
    });
    let generation = 0;
    const draw = (latest: Latest | null): void => {
      if (!latest) return;
      const now = useStore.getState();
      const isOnItsWay = latest.at < (now.opened?.world.from ?? 0); // it would not fit the text
      if (isOnItsWay || now.run?.config.deployment !== deployment) return;
      const input = stageInputOf(now, latest, {
        texts,
        generation,
        reducedMotion: isReduced(now.settings.motion),
      });
      const exchanges = input.exchanges.filter(({ key }) => key !== null); // the others are not the app's
      const settings = isSlide() ? { ...input.settings, theme: 'slide' as const } : input.settings;
      diagram.update({
        ...input,
        settings,
        exchanges,
        selection: null,
        subject: subjectIn(front),
        key: stageKeyOf(now.keyView, null, words),
      });
    };
    const stop = frames.subscribe((latest) => {
      if (latest.reset) generation++;
      draw(latest);
    });
    const stopSubjects = subjects.subscribe(() => draw(frames.current()));
    return () => {
      stop();
      stopSubjects();
      diagram.destroy();
    };
  }, [deployment, isRing, texts, words]);
  useEffect(() => () => wantTiles(front, null), []);
  return <div ref={place} className="stage" />;
}
