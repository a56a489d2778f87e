// The playground's button that returns from a design's run to the board.
import { ChevronLeft } from 'lucide-react';
import { useDesignTexts } from './useTexts.ts';

export function BackToDesign() {
  return (
    <button type="button" className="back-to-design" onClick={() => history.back()}>
      <ChevronLeft />
      {useDesignTexts().page.back}
    </button>
  );
}
