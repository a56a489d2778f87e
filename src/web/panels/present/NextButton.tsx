// The large button of a slide, which a clicker presses with Page Down. It takes the suggested action, or skips to what comes first.
import { useEffect, useLayoutEffect, useRef } from 'react';
import { isAboutLoad, isGrave } from '../../../scene/offers/offer';
import { offerText } from '../../../scene/offers/offerText';
import { controls, useStore } from '../../store';
import type { State } from '../../store';
import { useWords } from '../../ui/words';
import { changeLoad, takeStep } from '../act/carryOut';
import { useOfferContext } from '../act/useOfferContext';
import { useHeardAt, useNextOffer } from './useNextOffer';

/** A clicker cannot move the focus, so its keys work in fields and menus, too. Only a dialog keeps them, to scroll. */
function useClicker(forward: () => void, back: () => void): void {
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const { key, ctrlKey, metaKey, altKey, defaultPrevented, repeat } = event;
      if ((key !== 'PageDown' && key !== 'PageUp') || ctrlKey || metaKey || altKey) return;
      if (defaultPrevented || document.querySelector('dialog[open]')) return;
      event.preventDefault();
      event.stopPropagation();
      if (key === 'PageUp') back();
      else if (!repeat) forward();
    };
    document.addEventListener('keydown', onKey, { capture: true });
    return () => document.removeEventListener('keydown', onKey, { capture: true });
  });
}

export function NextButton({ mayAct }: { readonly mayAct: boolean }) {
  const { labels, offers } = useWords();
  const context = useOfferContext();
  const suggested = useNextOffer();
  const [isAtEnd, heardAt] = [mayAct && suggested !== null, useHeardAt()];
  const offer = isAtEnd && heardAt === null ? suggested : null;
  // A second press may come before the run has reported the first.
  const pressedAt = useRef<State['branches'] | null>(null);
  // A skip stops at each turning point. After the last one the run plays on, so that clients are seen to be served again.
  const hasSkipped = useRef(false);
  useEffect(() => {
    if (!isAtEnd) return;
    if (hasSkipped.current) controls.play();
    hasSkipped.current = false;
  }, [isAtEnd]);
  function back(): void {
    hasSkipped.current = false;
    controls.skip(true);
  }
  function press(): void {
    if (isAtEnd && heardAt !== null) {
      controls.seek(heardAt);
      return controls.play();
    }
    const { branches } = useStore.getState();
    const isDue = offer !== null && branches !== pressedAt.current;
    pressedAt.current = isDue ? branches : null;
    hasSkipped.current = !isDue;
    controls.select(null);
    if (isDue && isAboutLoad(offer)) return changeLoad(offer);
    takeStep(isDue ? offer.actions : []);
    if (isDue) controls.play();
    else controls.skip();
  }
  useClicker(press, back);
  return (
    <button
      type="button"
      className={offer ? `present-next primary${isGrave(offer) ? ' danger' : ''}` : 'present-skip quiet'}
      aria-keyshortcuts="PageDown"
      onClick={press}
    >
      {offer ? (
        offerText(offer, context, offers)
      ) : (
        <>
          {labels.page.presentBar.skip} <span aria-hidden="true">›</span>
        </>
      )}
    </button>
  );
}
