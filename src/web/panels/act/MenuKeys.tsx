// The keyboard in a menu beside a node: the menu gets the focus when it opens, arrows move it, Escape returns it to the node.
import { useLayoutEffect, useRef, useState } from 'react';
import type { FocusEvent, KeyboardEvent, ReactNode } from 'react';
import { focusNode, isByKeyboard } from '../../ui/focus';

const steps: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };
const ends: Readonly<Record<string, number>> = { Home: 0, End: -1 };

function moveIn(menu: Element, key: string): boolean {
  const buttons = [...menu.querySelectorAll<HTMLElement>('button:enabled, input')];
  const at = buttons.findIndex((button) => button === document.activeElement);
  const step = steps[key];
  const fromOutside = step === 1 ? 0 : -1;
  const goal = step === undefined ? ends[key] : at < 0 ? fromOutside : (at + step) % buttons.length;
  if (goal === undefined) return false;
  buttons.at(goal)?.focus();
  return true;
}

interface Props {
  readonly name: string;
  /** The node, or the element, that gets the focus after Escape. */
  readonly node: string | Element | null;
  readonly close: () => void;
  readonly children: ReactNode;
}

export function MenuKeys({ name, node, close, children }: Props) {
  const menu = useRef<HTMLDivElement>(null);
  // Asked before the element with the focus may go, as an entry does that leads to other entries.
  const [byKeyboard] = useState(isByKeyboard);
  useLayoutEffect(() => {
    // After a click, no button takes the focus, so that Space still plays and pauses.
    const first = menu.current?.querySelector('button');
    (byKeyboard ? first : menu.current)?.focus({ preventScroll: true });
  }, [byKeyboard]);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.target instanceof HTMLInputElement && !/^(?:Escape|ArrowUp|ArrowDown)$/.test(event.key)) return;
    const isEscape = event.key === 'Escape';
    if (isEscape) {
      close();
      if (typeof node === 'string') focusNode(node);
      else if (node instanceof HTMLElement || node instanceof SVGElement) node.focus();
    }
    // The key that opened the menu may still be held down; it must not press the first entry.
    const isHeld = event.repeat && (event.key === 'Enter' || event.key === ' ');
    if (isEscape || isHeld || moveIn(event.currentTarget, event.key)) event.preventDefault();
  };
  const onBlur = ({ relatedTarget, currentTarget }: FocusEvent) => {
    const isAway = relatedTarget !== null && !currentTarget.contains(relatedTarget);
    if (
      isAway &&
      !relatedTarget.closest('.stage, [data-opens-menu]') &&
      !relatedTarget.matches('.stage-frame')
    )
      close(); // a click on the stage itself decides what opens
  };
  return (
    <div
      ref={menu}
      role="toolbar"
      aria-orientation="vertical"
      aria-label={name}
      tabIndex={-1}
      onKeyDown={onKeyDown}
      onBlur={onBlur}
    >
      {children}
    </div>
  );
}
