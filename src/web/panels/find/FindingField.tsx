// The playground's key field, which also finds things. Its list is loaded when the field is first used.
// Boundary: this is the folder's only file in the first download. FindList.tsx has the list.
import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { isPhrase } from '../../../story/commands/fieldInput.ts';
import { useHasGuide } from '../../store/page/settingsTab.ts';
import { ErrorBoundary, useLazyImport } from '../../ui/loading/lazyComponent.tsx';
import { KeyField } from '../key/KeyField.tsx';
import type { FieldLine } from '../key/KeyField.tsx';

const importList = () => import('./FindList.tsx');

/**
 * Passes Enter to the list. Until that is ready, a command or a key is sent as usual, and Enter on a phrase is held,
 * since only the list knows what it means. A second Enter, or a failed download, sends it.
 */
function ListLoader(field: FieldLine) {
  const { line, input, send } = field;
  const { value: list, isMissing } = useLazyImport(importList);
  const onEnter = useRef<() => void>(null);
  const [heldLine, hold] = useState<string | null>(null);
  const isHeld = heldLine === line;
  if (heldLine !== null && !isHeld) hold(null);
  const onSubmit = useEffectEvent((event: Event) => {
    event.preventDefault();
    if (onEnter.current) onEnter.current();
    else if (isMissing || isHeld || !isPhrase(line)) send();
    else hold(line);
  });
  useLayoutEffect(() => {
    const form = input.current?.form;
    const listener = (event: Event) => onSubmit(event);
    form?.addEventListener('submit', listener);
    return () => form?.removeEventListener('submit', listener);
  }, [input]);
  const giveUp = useEffectEvent(() => isHeld && send());
  useEffect(() => {
    if (isMissing) giveUp();
  }, [isMissing]);
  return <ErrorBoundary>{list && <list.FindList {...field} {...{ onEnter, isHeld }} />}</ErrorBoundary>;
}

/** A lesson's step keeps the plain field, so that nothing that a student types leads away from it. */
export const FindingField = () => <KeyField hasTerminal List={useHasGuide() ? ListLoader : undefined} />;
