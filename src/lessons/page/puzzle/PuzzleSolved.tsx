// The screen of a solved puzzle: the badge, why the solution works, and a link that challenges a friend.
import { useEffect, useRef, useState } from 'react';
import { lessonAddress } from '../../../runs/urls/lessonAddress.ts';
import type { Puzzle } from '../../lesson.ts';
import { printQuery } from '../../../runs/urls/query.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { copyToClipboard } from '../../../web/ui/browser/clipboard.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { SuccessBadge } from '../step/SuccessBadge.tsx';
import type { StepProps } from '../navigation/lessons.ts';
import { ScrollPane } from '../step/ScrollPane.tsx';
import { Prose } from '../step/Prose.tsx';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';

function challengeUrl({ id, step }: LessonPlace, moves: readonly number[]): string {
  const url = new URL(lessonAddress(location.href, id, false));
  const query = printQuery({ step: step > 1 ? step : null, moves });
  url.search = url.search ? `${url.search}&${query}` : query;
  return url.href;
}

const select = (field: HTMLInputElement | null): void => field?.select();

/**
 * The button that copies the challenge link. The link is then also shown in a field, in case the browser
 * refuses to copy.
 */
function ChallengeLink({ address }: { readonly address: string }) {
  const texts = learnTextsOf(useWords()).puzzle;
  const [isCopied, setCopied] = useState<boolean | null>(null);
  return (
    <div className="puzzle-link" role="status">
      {isCopied === null ? (
        <button type="button" onClick={() => void copyToClipboard(address).then(setCopied)}>
          {texts.challenge}
        </button>
      ) : (
        <>
          {isCopied ? texts.copied : texts.notCopied}
          <input readOnly ref={select} aria-label={texts.link} value={address} />
        </>
      )}
    </div>
  );
}

/**
 * The screen of a solved puzzle. The explanation reveals the shortest solution, so it is shown only if the
 * player has matched that length.
 */
export function PuzzleSolved({
  located,
  place,
  state: { moves },
  puzzle,
}: StepProps & { readonly puzzle: Puzzle }) {
  const texts = learnTextsOf(useWords()).puzzle;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus({ preventScroll: true }), []);
  const isPerfect = moves.length <= puzzle.best.length;
  return (
    <>
      <h2 className="won" ref={heading} tabIndex={-1}>
        <SuccessBadge isPerfect={isPerfect} />
        {texts.solved(moves.length)}
      </h2>
      <ScrollPane>
        {isPerfect ? <Prose text={located.step.because} /> : <p>{texts.shorter(puzzle.best.length)}</p>}
      </ScrollPane>
      <ChallengeLink address={challengeUrl(place, moves)} />
    </>
  );
}
