// The playground's button that returns from a design's run to the board.
import { useDesignTexts } from './useTexts.ts';

export function BackToDesign() {
  return (
    <button type="button" className="back-to-design" onClick={() => history.back()}>
      <span aria-hidden="true">‹ </span>
      {useDesignTexts().page.back}
    </button>
  );
}
