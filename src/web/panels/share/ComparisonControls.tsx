// What the Share dialog adds for a comparison: its title, and each side's settings.
import { sideLetters } from '../../../export/comparison/sides.ts';
import { takeAlongTextsOf } from '../../../i18n/lazy/takeAlong.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { MAX_TITLE_LENGTH } from '../../../runs/share/sharedView.ts';
import { updatePair, useComparisonTitle } from '../../store/runs/openRuns.ts';
import type { CopyState } from '../../ui/controls/copyFeedback.tsx';
import { useWords } from '../../ui/words.tsx';
import { copySettings } from './copyExports.ts';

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

interface Props {
  readonly runs: readonly [SharedRun, SharedRun];
  readonly isAnonymized: boolean;
  readonly copying: CopyState;
}

export function CopySettingsButtons({ runs, isAnonymized, copying }: Props) {
  const words = useWords();
  const texts = takeAlongTextsOf(words);
  function copy(side: 0 | 1): Promise<void> {
    const confirmation = (files: readonly string[]): string => texts.settingsCopied(sideLetters[side], files);
    return copySettings({ run: runs[side], isAnonymized, confirmation }, copying, words);
  }
  return ([0, 1] as const).map((side) => (
    <button key={side} type="button" onClick={() => copying.attempt(() => copy(side))}>
      {texts.copySettings(sideLetters[side])}
    </button>
  ));
}
