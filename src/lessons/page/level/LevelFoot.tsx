// The foot of a level's panel: its hints or its explanation, and the main button.
import { useState } from 'react';
import type { ReactNode } from 'react';
import { watchBox } from '../../../design/page/playRun.ts';
import { ShareDesignButton } from '../../../design/page/share/ShareDesignButton.tsx';
import { useDesignTexts } from '../../../design/page/useTexts.ts';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';
import { sum } from '../../../runs/lists.ts';
import { lessonAddress } from '../../../runs/urls/lessonAddress.ts';
import { BEAT, isLessonLink } from '../../../runs/urls/query.ts';
import { useStore } from '../../../web/store/index.ts';
import { Fold } from '../../../web/ui/controls/Fold.tsx';
import { useDialogs } from '../../../web/ui/dialogs/dialogs.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { goBackInLesson } from '../navigation/goBack.ts';
import type { LocatedStep } from '../navigation/lessons.ts';
import { goToStep } from '../navigation/navigation.ts';
import { updateStepState } from '../navigation/stepState.ts';
import { useStepKeys } from '../navigation/useStepKeys.ts';
import { Prose } from '../step/Prose.tsx';
import { ScrollPane } from '../step/ScrollPane.tsx';
import { SuccessBadge } from '../step/SuccessBadge.tsx';
import { carryDesign } from './playerDesign.ts';
import { useLevelTexts } from './texts.ts';
import type { LevelPlay, LevelProps } from './useLevel.ts';

interface Props extends LevelProps {
  readonly play: LevelPlay;
  /** The steps of the lesson after this one. */
  readonly later: readonly LocatedStep[];
}

const showSolution = ({ place }: Props): void =>
  updateStepState(place, { phase: 'answered', isSolutionShown: true });

/** Returns the hints that follow from the design: a cause and its remedy, or why else it misses the goal. */
function useDesignHints({ worst, lines, isScored, scorecard }: LevelPlay): readonly string[] {
  const { causes, headlines, scorecard: score } = useDesignTexts();
  const { tooManyServers } = useLevelTexts();
  if (worst) return causes[worst.cause];
  if (scorecard.status === 'empty') return [headlines.addMaster];
  const unmet = isScored ? lines.filter(({ holds }) => holds === false) : [];
  return unmet.map(({ fault }) => (fault === null ? tooManyServers : score.nothingToSplit)).slice(0, 1);
}

/** Returns the hints that are shown, and the button that gives more help. A new cause begins with no hint. */
function useHelp(props: Props) {
  const { place, state, level, play } = props;
  const learn = learnTextsOf(useWords());
  const { moreHelp } = useLevelTexts();
  const hints = useDesignHints(play);
  const [asked, setAsked] = useState({ about: '', count: 0 });
  const [about = ''] = hints;
  const count = asked.about === about ? asked.count : 0;
  const shown = [...hints.slice(0, count), ...level.hints.slice(0, state.hints)];
  const label = shown.length > 0 ? moreHelp : learn.hint;
  if (play.scorecard.status === 'running') return { shown, label, act: null };
  if (count < hints.length) return { shown, label, act: () => setAsked({ about, count: count + 1 }) };
  if (state.hints < level.hints.length)
    return { shown, label, act: () => updateStepState(place, { hints: state.hints + 1 }) };
  if (state.rival) return { shown, label, act: null }; // the level's solution need not beat a friend's design
  return { shown, label: learn.showOneWay, act: () => showSolution(props) };
}

function Explanation({ located, place, play, later }: Props) {
  const learn = learnTextsOf(useWords());
  const texts = useLevelTexts();
  const { notTested } = useDesignTexts().scorecard;
  const isEnd = !later.some(({ step }) => step.level);
  const solved = play.challenge ? texts.beaten : isEnd && place.step > 1 ? texts.allSolved : texts.solved;
  const lost = play.isMet ? sum(play.scorecard.scored.map(({ result }) => result.lost)) : 0;
  return (
    <>
      <p className="level-result">
        {!play.isSolution && <SuccessBadge />}
        {play.isSolution ? learn.played : solved}
      </p>
      <Prose text={located.step.because} />
      {isEnd && lost > 0 && <p>{texts.stillLost(lost)}</p>}
      {isEnd && (
        <Fold title={notTested.title}>
          <p className="muted">{notTested.text}</p>
        </Fold>
      )}
    </>
  );
}

type Press = readonly [label: string, act: (() => unknown) | null];

const PressButton = ({ press: [label, act], isMain }: { readonly press: Press; readonly isMain?: true }) => (
  <button
    type="button"
    className={isMain ? 'large primary' : 'large'}
    data-press={isMain && 'level'}
    aria-disabled={!act}
    onClick={() => act?.()}
  >
    {label}
  </button>
);

/** Returns the button that leads on: to the next step with this design, or at the end to the catalogue. */
function useOnward({ place, play, later: [next] }: Props): readonly [string, () => void] {
  const learn = learnTextsOf(useWords());
  const texts = useLevelTexts();
  const dialogs = useDialogs();
  const isPresenting = useStore(({ presenting }) => presenting);
  if (!next)
    return place.seed === null || isPresenting
      ? [learn.lessons, () => dialogs.open('worlds')]
      : [learn.handIn, () => dialogs.open('handIn')];
  const target = { ...place, step: place.step + 1 };
  function goOn(to: LocatedStep): void {
    if (to.step.level) carryDesign(target, to, play.design);
    void goToStep(target);
  }
  return [next.step.level ? texts.next : learn.next, () => goOn(next)];
}

/** Returns the level's URL for a friend, without the design. A teacher's own lesson has none, since its text fills the hash. */
const challengePageOf = ({ place: { id, step, stored = step } }: Props): string | undefined =>
  isLessonLink(id) ? undefined : `${lessonAddress(location.href, id, false)}&step=${stored}&${BEAT}`;

export function LevelFoot(props: Props) {
  const { place, play, later } = props;
  const learn = learnTextsOf(useWords());
  const { share } = useLevelTexts();
  const { watchWorst } = useDesignTexts().page;
  const isPresenting = useStore(({ presenting }) => presenting);
  const help = useHelp(props);
  const onward = useOnward(props);
  const { worst, design, scorecard } = play;
  const isOver = play.isMet || play.isSolution;
  const forward = isOver ? onward[1] : () => showSolution(props);
  useStepKeys(isPresenting ? { forward, back: () => goBackInLesson(props) } : null);
  const yourTurn: Press = [learn.puzzle.yourTurn, () => updateStepState(place, { phase: 'asked' })];
  const isShared = play.isMet && !play.isSolution && later.length === 0;
  const other = isShared ? onward : play.isSolution ? yourTurn : !isOver && ([help.label, help.act] as const);
  const main: ReactNode = isShared ? (
    <ShareDesignButton
      className="large primary"
      label={share}
      designs={[design]}
      scorecards={[scorecard]}
      page={challengePageOf(props)}
    />
  ) : (
    <PressButton isMain press={isOver ? onward : [watchWorst, worst && (() => watchBox(worst.box))]} />
  );
  return (
    <>
      <div className="level-note" role="status">
        {(isOver || help.shown.length > 0) && (
          <ScrollPane>{isOver ? <Explanation {...props} /> : <Prose text={help.shown} />}</ScrollPane>
        )}
      </div>
      <div className="design-foot">
        {other && <PressButton press={other} />}
        {main}
      </div>
    </>
  );
}
