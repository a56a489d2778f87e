// The keys of a tour, which are also those of a presenter's clicker.
import { useEffect } from 'react';
import { isFree } from '../../ui/keys';

const ways: Readonly<Record<string, 'on' | 'back'>> = {
  PageDown: 'on',
  ArrowRight: 'on',
  ' ': 'on',
  Enter: 'on',
  PageUp: 'back',
  ArrowLeft: 'back',
};

/** Space and Enter press a control that has the focus. */
const isPress = ({ key, target }: KeyboardEvent): boolean =>
  (key === ' ' || key === 'Enter') && target instanceof Element && target.closest('button, a') !== null;

export function useKeys(moves: Readonly<Record<'on' | 'back', () => void>>): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const way = ways[event.key];
      if (!way || !isFree(event) || isPress(event)) return;
      event.preventDefault(); // else the page would scroll
      if (!event.repeat) moves[way]();
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [moves]);
}
