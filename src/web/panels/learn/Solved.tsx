// The end of a puzzle: the win, why the solution works, and a link that challenges a friend.
import { useEffect, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { lessonAddress } from '../../../lessons/handedIn';
import { printQuery } from '../../../runs/share/query';
import type { LessonPlace } from '../../store';
import { copy } from '../../ui/clipboard';
import { useWords } from '../../ui/words';
import { Badge } from './Badge';
import { inSight } from './inSight';
import { goTo } from './moves';
import { goOn } from './Next';
import type { After } from './Next';

function addressOf({ id, step }: LessonPlace, moves: readonly number[]): string {
  const url = new URL(lessonAddress(location.href, id, false));
  const query = printQuery({ step: step > 1 ? step : null, moves });
  url.search = url.search ? `${url.search}&${query}` : query;
  return url.href;
}

/** The field is for a browser that refuses to copy. */
function Link({ address, isCopied }: { readonly address: string; readonly isCopied: boolean | null }) {
  const texts = useWords().learn.puzzle;
  return (
    <div className="puzzle-link">
      <p role="status">{isCopied !== null && (isCopied ? texts.copied : texts.notCopied)}</p>
      {isCopied !== null && (
        <input
          readOnly
          ref={inSight}
          aria-label={texts.link}
          value={address}
          onFocus={(event) => event.target.select()}
        />
      )}
    </div>
  );
}

interface Props {
  readonly place: LessonPlace;
  readonly after: After;
  readonly moves: readonly number[];
  readonly fewest: number;
  /** The moves and the explanation. */
  readonly children: ReactNode;
}

export function Solved({ place, after, moves, fewest, children }: Props) {
  const { learn } = useWords();
  const texts = learn.puzzle;
  const [isCopied, setCopied] = useState<boolean | null>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    // The button of the last move is gone.
    if (document.activeElement === document.body) heading.current?.focus({ preventScroll: true });
  }, []);
  const isPerfect = moves.length <= fewest;
  const address = addressOf(place, moves);
  return (
    <>
      <div className="won" ref={inSight}>
        <Badge isPerfect={isPerfect} />
        <div>
          <h3 ref={heading} tabIndex={-1}>
            {texts.solved(moves.length)}
          </h3>
          <p>{isPerfect ? texts.perfect : texts.shorter(fewest)}</p>
        </div>
      </div>
      {children}
      <div className="lesson-acts">
        {!isPerfect && (
          <button type="button" className="primary" onClick={() => void goTo(place)}>
            {texts.tryFewer}
          </button>
        )}
        {after && (
          <button type="button" className={isPerfect ? 'primary' : 'soft'} onClick={() => goOn(place, after)}>
            {after.type === 'step' ? learn.next : learn.nextLesson(after.title)}
          </button>
        )}
        <button type="button" className="soft" onClick={() => void copy(address).then(setCopied)}>
          {texts.challenge}
        </button>
      </div>
      <Link address={address} isCopied={isCopied} />
    </>
  );
}
