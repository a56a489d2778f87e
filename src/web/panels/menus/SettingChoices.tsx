// The choices of a setting's row: a segmented switch where they fit on one line, and otherwise a list.
import { useLayoutEffect, useRef, useState } from 'react';
import type { FocusEvent, KeyboardEvent, MouseEvent } from 'react';
import { settingsTabTextsOf } from '../../../i18n/lazy/settingsTab.ts';
import { Select } from '../../ui/controls/inputs.tsx';
import { useWords } from '../../ui/words.tsx';
import { SettingOptions } from './SettingOptions.tsx';
import type { SettingOptionsProps } from './SettingOptions.tsx';

/** Returns a ref for a box, and whether its content has overflowed it. A wider box is tried again. */
function useOverflow() {
  const box = useRef<HTMLDivElement>(null);
  const [tooNarrowPx, setTooNarrowPx] = useState<number | null>(null);
  useLayoutEffect(() => {
    const element = box.current;
    if (!element) return;
    function measure({ scrollWidth, clientWidth }: Element): void {
      if (tooNarrowPx === null ? scrollWidth > clientWidth : clientWidth > tooNarrowPx)
        setTooNarrowPx(tooNarrowPx === null ? clientWidth : null);
    }
    measure(element);
    const observer = new ResizeObserver(() => measure(element));
    observer.observe(element);
    return () => observer.disconnect();
  });
  return [box, tooNarrowPx !== null] as const;
}

/**
 * A click chooses at once. The keys that move through a switch or a closed list pass other values on their way,
 * so their value is chosen like a typed one: with Enter, or when the focus leaves.
 */
function useChoosing<Value>({ id, options, shown, onChoose }: SettingOptionsProps<Value>) {
  const [passed, setPassed] = useState<string | null>(null);
  const isMoving = useRef(false);
  function choose(text: string | null): void {
    setPassed(null);
    const value = text === null || text === shown ? undefined : options.get(text);
    if (value !== undefined) onChoose(value);
  }
  function onChange(text: string): void {
    if (isMoving.current) setPassed(text === shown ? null : text);
    else choose(text);
  }
  function onKeyDown(event: KeyboardEvent): void {
    const isChoosing = event.key === 'Enter' || event.key === ' ';
    isMoving.current = !isChoosing && !event.altKey;
    if (passed === null || !(isChoosing || event.key === 'Escape')) return;
    event.preventDefault();
    event.stopPropagation();
    choose(isChoosing ? passed : null);
    if (!isChoosing) requestAnimationFrame(() => document.getElementById(id)?.focus());
  }
  function onBlur({ currentTarget, relatedTarget }: FocusEvent): void {
    if (currentTarget.contains(relatedTarget)) return;
    isMoving.current = false;
    choose(passed);
  }
  const stopMoving = (): void => void (isMoving.current = false);
  /** A click on the option that the keys have reached causes no change event. */
  function onClick({ target }: MouseEvent): void {
    if (!isMoving.current && target instanceof HTMLInputElement && target.id === id) choose(passed);
  }
  const handlers = { onKeyDown, onBlur, onClick, onKeyUp: stopMoving, onPointerDown: stopMoving };
  return { passed, onChange, handlers };
}

export function SettingChoices<Value>(props: SettingOptionsProps<Value>) {
  const { id, options, shown, isDisabled, labelOf } = props;
  const texts = settingsTabTextsOf(useWords());
  const [box, isList] = useOverflow();
  const { passed, onChange, handlers } = useChoosing(props);
  const labels = [...options].map(([text, value]) => [text, labelOf?.(text, value) ?? text] as const);
  return (
    <>
      <div ref={box} className="setting-choices" role="presentation" {...handlers}>
        {isList ? (
          <Select
            {...{ id, onChange }}
            aria-labelledby={`${id}-name`}
            options={labels}
            value={passed ?? shown}
            disabled={isDisabled}
          />
        ) : (
          <SettingOptions
            {...{ id, isDisabled }}
            options={new Map(labels.map(([text]) => [text, text]))}
            labelOf={(text) => new Map(labels).get(text) ?? text}
            shown={passed ?? shown}
            onChoose={onChange}
          />
        )}
      </div>
      {passed !== null && <p role="status">{texts.enterApplies}</p>}
    </>
  );
}
