// One line that says what the latest text did to the one before, with the other way and the way back.
import { pasteOtherWay, undoPaste } from './controls';
import { useYours } from './state';
import { useAuditWords } from './words';

export function PasteNotice() {
  const texts = useAuditWords().yours.pasted;
  const last = useYours(({ lastPaste }) => lastPaste);
  if (!last) return null;
  return (
    <p className="yours-pasted yours-small" role="status">
      {texts.effects[last.effect]}{' '}
      {last.other && (
        <>
          <button type="button" className="term" onClick={pasteOtherWay}>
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
