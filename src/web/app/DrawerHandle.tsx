// The drag handle of the side panel on a phone, where the panel is a bottom drawer.
import { useRef } from 'react';
import { useWords } from '../ui/words';

interface DrawerHandleProps {
  readonly open: boolean;
  readonly onMove: (open: boolean) => void;
}

/**
 * The button that toggles the drawer on a tap. A drag upwards opens the drawer, and a drag downwards closes
 * it.
 */
export function DrawerHandle({ open, onMove }: DrawerHandleProps) {
  const { labels } = useWords();
  const startY = useRef(0);
  return (
    <button
      type="button"
      className="grip"
      aria-label={labels.page.drawer}
      aria-expanded={open}
      aria-controls="panel"
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        startY.current = event.clientY;
      }}
      onClick={({ clientY, detail }) => {
        const distanceY = detail === 0 ? 0 : clientY - startY.current; // a press by keyboard has no direction
        onMove(Math.abs(distanceY) < MIN_DRAWER_DRAG_PX ? !open : distanceY < 0);
      }}
    />
  );
}

/** The shortest movement of the handle that counts as a drag. A shorter one is a tap. */
const MIN_DRAWER_DRAG_PX = 12;
