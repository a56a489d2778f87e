// A lesson with `style: tour`, as the whole page: a title, one picture, a few words and one button.
// Boundary: ../learn goes to a step and plays its event, as in any lesson.
import { useEffect, useMemo } from 'react';
import type { Lesson } from '../../../lessons/lesson';
import { parseBlocks, plainText } from '../../../lessons/markdown';
import { actionsOf } from '../../../lessons/solution';
import { isRefusal } from '../../../runs/share/refusal';
import { toBytes } from '../../../runs/transcript/bytes';
import { controls, useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { Problem } from '../../ui/Trouble';
import { useWords } from '../../ui/words';
import { followedKey, stepsOf } from '../learn/lessons';
import type { LocatedStep } from '../learn/lessons';
import { done, goTo, run, toEnd } from '../learn/moves';
import { goOn } from '../learn/Next';
import { rangeOf } from '../learn/playing';
import { render } from '../learn/Prose';
import { useStepState } from '../learn/stepState';
import { useLesson, useRange } from '../learn/useLesson';
import { ShareNotices } from '../share/ShareNotices';
import { Card } from './Card';
import { Picture } from './Picture';
import { useKeys } from './useKeys';
import { usePace } from './usePace';
import { OtherWays, toPlayground } from './Ways';

interface Props {
  readonly lesson: Lesson;
  readonly place: LessonPlace;
  readonly located: LocatedStep;
  readonly isLast: boolean;
}

/** What the button does. An event without text below it leads straight to the next step. */
function usePress({ place, located, isLast }: Props) {
  const { phase } = useStepState(place);
  const { does, because } = located.step;
  const range = useRange(located, place);
  const isLeaving = phase === 'answered' && because.length === 0 && !isLast;
  usePace(phase === 'playing' ? range : null);
  useEffect(() => {
    if (isLeaving) void goTo({ ...place, step: place.step + 1 });
  }, [isLeaving, place]);
  if (phase === 'playing' || isLeaving) return 'forward';
  return does && phase === 'asked' ? 'event' : isLast ? 'leave' : 'next';
}

/** The step's key is followed, the next part is computed ahead, and the browser's history names the step. */
function useSurroundings({ lesson, place, located, isLast }: Props, title: string): void {
  const { labels } = useWords();
  const key = followedKey(located);
  useEffect(() => controls.followForLesson(key === undefined ? null : toBytes(key)), [key, located]);
  const next = lesson.parts[lesson.parts.indexOf(located.part) + 1];
  useEffect(() => {
    const [step] = next?.steps ?? [];
    if (next && step) void rangeOf({ part: next, index: 0, step }, { seed: place.seed });
  }, [next, place.seed]);
  useEffect(() => {
    if (isLast) done(place);
  }, [isLast, place]);
  useEffect(() => {
    document.title = `${title} · Hashslot`;
    return () => {
      document.title = labels.page.title;
    };
  }, [title, labels]);
}

function Head({ lesson, place, located, onBack }: Props & { readonly onBack: () => void }) {
  const { learn, tour } = useWords();
  const at = lesson.parts.indexOf(located.part);
  const share = (located.index + 1) / located.part.steps.length;
  return (
    <header className="tour-head">
      <button
        type="button"
        className="quiet tour-back"
        aria-label={learn.back}
        aria-disabled={place.step === 1}
        onClick={onBack}
      />
      <div className="tour-bars" role="img" aria-label={learn.step(at + 1, lesson.parts.length)}>
        {lesson.parts.map((_, i) => (
          <i key={i} style={{ backgroundSize: `${100 * (i < at ? 1 : i > at ? 0 : share)}%` }} />
        ))}
      </div>
      <button type="button" className="quiet" onClick={toPlayground}>
        {tour.skip}
      </button>
    </header>
  );
}

const isDeadly = ({ part, step: { does } }: LocatedStep): boolean =>
  does !== null && actionsOf(part, does).some(({ type }) => type === 'kill' || type === 'unplug');

/** A run that is being opened has sent no frame yet, so the opening is asked. */
const useDeployment = (): string =>
  useStore(({ opened }) => (opened?.world.config as { deployment?: string } | undefined)?.deployment ?? '');

function Screen(props: Props) {
  const { lesson, place, located } = props;
  const { learn, tour } = useWords();
  const { step, part } = located;
  const press = usePress(props);
  const deployment = useDeployment();
  const isAfter = step.does !== null && (press === 'next' || press === 'leave');
  const title = plainText((isAfter ? step.outcome : null) ?? step.headline ?? part.title ?? lesson.title);
  const text = isAfter && step.because.length > 0 ? step.because : step.text;
  useSurroundings(props, title);
  const { label, act } = {
    event: { label: plainText(step.does?.label ?? learn.run), act: () => void run(place) },
    forward: { label: tour.forward, act: () => toEnd(place) },
    next: { label: learn.next, act: () => goOn(place, { type: 'step' }) },
    leave: { label: tour.playground, act: toPlayground },
  }[press];
  const isBegun = isAfter || press === 'forward';
  const back = () => void goTo({ ...place, step: Math.max(1, place.step - (isBegun ? 0 : 1)) });
  useKeys({ on: press === 'leave' ? () => undefined : act, back });
  const look =
    press === 'forward' ? '' : press === 'event' && isDeadly(located) ? 'primary danger' : 'primary';
  return (
    <main className="tour" data-press={press} data-card={step.isCard === true}>
      <Head {...props} onBack={back} />
      <h1 aria-live="polite">{title}</h1>
      {step.isCard ? <Card text={text} lesson={lesson} /> : <Picture deployment={deployment} />}
      <div className="tour-text" aria-live="polite" aria-atomic="true">
        {!step.isCard && <div key={text.join()}>{render(parseBlocks(text, lesson))}</div>}
      </div>
      <div className="tour-acts">
        {/* The second click of a double click would skip the event. */}
        <button
          type="button"
          className={look}
          onClick={({ detail }) => (detail < 2 || press !== 'forward') && act()}
        >
          {label}
        </button>
        {press === 'leave' && <OtherWays />}
      </div>
      <div className="trouble" role="status">
        <Problem />
        <ShareNotices />
      </div>
    </main>
  );
}

export function Tour() {
  const { labels } = useWords();
  const place = useStore(({ opened }) => opened?.world.lesson ?? null);
  const found = useLesson(place)?.lesson;
  const lesson = found && !isRefusal(found) ? found : null;
  const steps = useMemo(() => (lesson ? stepsOf(lesson) : []), [lesson]);
  const located = place && steps[place.step - 1];
  if (lesson && place && located)
    return <Screen {...{ lesson, place, located }} isLast={located === steps.at(-1)} />;
  return (
    <main className="tour">
      <p className="tour-waiting">{labels.page.loading}</p>
    </main>
  );
}
