// The Share dialog's field for the title of a comparison.
import { takeAlongTextsOf } from '../../../i18n/lazy/takeAlong.ts';
import { MAX_TITLE_LENGTH } from '../../../runs/share/sharedView.ts';
import { updatePair, useComparisonTitle } from '../../store/runs/openRuns.ts';
import { useWords } from '../../ui/words.tsx';

export function TitleField() {
  const texts = takeAlongTextsOf(useWords());
  const title = useComparisonTitle();
  return (
    <input
      type="text"
      className="take-title"
      aria-label={texts.titleField(MAX_TITLE_LENGTH)}
      placeholder={texts.titlePlaceholder}
      maxLength={MAX_TITLE_LENGTH}
      value={title}
      onChange={({ target }) => updatePair({ title: target.value })}
    />
  );
}
