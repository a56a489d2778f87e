// A notice that says whether the latest paste was added to the earlier text or replaced it, with buttons to
// do the opposite and to undo.
import { switchPasteEffect, undoPaste } from '../controls.ts';
import { useYourCluster } from '../state.ts';
import { useAuditWords } from '../words.ts';

export function PasteNotice() {
  const texts = useAuditWords().yours.pasted;
  const last = useYourCluster(({ lastPaste }) => lastPaste);
  if (!last) return null;
  return (
    <p className="yours-pasted yours-small" role="status">
      {texts.effects[last.effect]}{' '}
      {last.other && (
        <>
          <button type="button" className="term" onClick={switchPasteEffect}>
            {last.effect === 'replaced' ? texts.add : texts.alone}
          </button>
          {' · '}
        </>
      )}
      <button type="button" className="term" onClick={undoPaste}>
        {texts.undo}
      </button>
    </p>
  );
}
