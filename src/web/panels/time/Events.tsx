// Buttons for the previous and the next turning point of the story.
import { useLive, useStore } from '../../store';
import { useWords } from '../../ui/words';
import { toEvent } from './moves';

export function Events() {
  const { transport } = useWords().labels;
  const marks = useStore((state) => state.strip.marks);
  const coming = useStore((state) => state.coming);
  const last = marks.at(-1)?.at ?? -1;
  const isOver = useLive(({ at }) => at >= last) && !coming;
  return (
    <div className="events">
      <button type="button" aria-label={transport.previous} onClick={() => toEvent(true)}>
        ‹
      </button>
      <button
        type="button"
        aria-label={transport.next}
        aria-disabled={isOver}
        onClick={() => isOver || toEvent(false)}
      >
        ›
      </button>
    </div>
  );
}
