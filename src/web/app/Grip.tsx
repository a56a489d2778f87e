// The drag handle of the side panel on a phone, where the panel is a bottom drawer.
import { useRef } from 'react';
import { useWords } from '../ui/words';

interface GripProps {
  readonly open: boolean;
  readonly onMove: (open: boolean) => void;
}

/**
 * The button that toggles the drawer on a tap. A drag upwards opens the drawer, and a drag downwards closes
 * it.
 */
export function Grip({ open, onMove }: GripProps) {
  const { labels } = useWords();
  const from = useRef(0);
  return (
    <button
      type="button"
      className="grip"
      aria-label={labels.page.drawer}
      aria-expanded={open}
      aria-controls="panel"
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        from.current = event.clientY;
      }}
      onClick={({ clientY, detail }) => {
        const way = detail === 0 ? 0 : clientY - from.current; // a press by keyboard has no direction
        onMove(Math.abs(way) < FAR ? !open : way < 0);
      }}
    />
  );
}

const FAR = 12;
