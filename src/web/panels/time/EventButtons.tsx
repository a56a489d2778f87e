// The time bar's buttons that jump to the previous and the next turning point of the story.
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { IconButton } from '../../ui/controls/IconButton.tsx';
import { beside, useLive, useStateOf, useStore } from '../../store/index.ts';
import type { State } from '../../store/index.ts';
import { useIsComparing } from '../../store/runs/openRuns.ts';
import { useWords } from '../../ui/words.tsx';
import { jumpToEvent } from './seeking.ts';

const lastMarkIn = ({ strip }: State): number => strip.marks.at(-1)?.at ?? -1;

export function EventButtons() {
  const { transport } = useWords().labels;
  const own = useStore(lastMarkIn);
  const other = useStateOf(beside, lastMarkIn);
  const last = useIsComparing() ? Math.max(own, other) : own;
  const coming = useStore((state) => state.coming);
  const isOver = useLive(({ at }) => at >= last) && !coming;
  return (
    <div className="events" data-of-use={last >= 0 || coming}>
      <IconButton
        icon={ChevronLeft}
        name={transport.previous}
        data-repeats="always"
        onClick={() => jumpToEvent(true)}
      />
      <IconButton
        icon={ChevronRight}
        name={transport.next}
        data-repeats="always"
        aria-disabled={isOver}
        onClick={() => isOver || jumpToEvent(false)}
      />
    </div>
  );
}
