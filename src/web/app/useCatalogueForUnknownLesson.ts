// Handles the addresses `?lesson` and `?lesson=` with an unknown name.
import { useEffect, useRef } from 'react';
import type { Query } from '../../runs/urls/query.ts';
import { useStore } from '../store/index.ts';
import { useDialogs } from '../ui/dialogs/dialogs.tsx';

/**
 * Opens the catalogue if the page's first URL asked for a lesson, but no lesson was opened. The catalogue
 * says if the lesson's name is unknown.
 */
export function useCatalogueForUnknownLesson({ lesson }: Query): void {
  const { current, open } = useDialogs();
  const opened = useStore((state) => state.opened);
  const isDecided = useRef(false);
  useEffect(() => {
    if (!opened || isDecided.current) return;
    isDecided.current = true;
    if (lesson !== null && !opened.world.lesson && current === null) open('worlds');
  }, [opened, lesson, current, open]);
}
