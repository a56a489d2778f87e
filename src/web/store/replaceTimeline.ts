// Another timeline of the world that is open, such as the next step of a lesson: a jump in time, and not a new run.
import { openAt } from './opening';
import { homeOf, withPanel } from './panel';
import { send, session } from './session';
import type { LessonPlace, Opening } from './session';
import { useStore } from './stores';

/** Goes to the instant of an opening, and plays to another one; null: stands still. Another world is opened first. */
export function replaceTimeline(opening: Opening, until: number | null = null, isBrief = false): void {
  const { front: first, beside } = session;
  const { config, seed } = first?.opening ?? {};
  if (first && !beside && config === opening.config && seed === opening.seed) {
    session.front = { run: first.run, opening };
    useStore.setState({ opened: { world: opening, other: null }, actedAt: 0, problem: null });
    showHome(opening);
  } else {
    const { speed, director } = useStore.getState();
    openAt({ playing: false, speed, director }, opening);
  }
  const { timeline, from } = opening;
  send({ type: 'replaceTimeline', timeline, at: from, until, isBrief });
}

/** Says which step of a lesson the run shows; in the run, nothing changes. */
export function nameLesson(lesson: LessonPlace): void {
  const { front: first } = session;
  if (!first) return;
  const opening = { ...first.opening, lesson };
  session.front = { run: first.run, opening };
  useStore.setState(({ opened }) => ({ opened: opened && { ...opened, world: opening } }));
  showHome(opening);
}

/** Not a choice of the person, so it is not saved. */
const showHome = (opening: Opening): void =>
  useStore.setState(({ settings }) => ({
    settings: { ...settings, panels: withPanel(settings, homeOf(opening)) },
  }));
