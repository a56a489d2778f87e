// The card in which every comparison ends: the sentence, a strip for each side, and what to do next. What the
// result rests on is folded.
import { X } from 'lucide-react';
import { useEffect, useLayoutEffect, useRef } from 'react';
import { compareTextsOf } from '../../../i18n/lazy/compare.ts';
import { describeRanges } from '../../../story/compare/resultText.ts';
import { setResultCardOpen, useComparisonTitle } from '../../store/runs/openRuns.ts';
import { continueWith } from '../../store/runs/afterResult.ts';
import { measureOtherSeeds, useSeedRanges } from '../../store/runs/comparisonResult.ts';
import { IconButton } from '../../ui/controls/IconButton.tsx';
import { useDialogs } from '../../ui/dialogs/dialogs.tsx';
import { focusStage } from '../../ui/keyboard/focus.ts';
import { useWords } from '../../ui/words.tsx';
import { ResultBasis } from './ResultBasis.tsx';
import type { SettingHandler } from './ResultBasis.tsx';
import { ResultSides } from './ResultSides.tsx';
import type { DescribedResult } from './useDescribedResult.ts';
import { sides } from '../worlds/comparedWorlds.tsx';

interface Props extends DescribedResult {
  /** Whether this result is outdated, because a setting has been changed and the runs are computed again. */
  readonly isStale: boolean;
  readonly onChange: SettingHandler;
}

/** Returns a handler for a button that closes the card. The stage then gets the focus. */
const leaving = (action: () => void) => (): void => {
  focusStage();
  action();
};

function ResultButtons() {
  const texts = compareTextsOf(useWords()).result;
  const dialogs = useDialogs();
  return (
    <div className="result-buttons control-row">
      {sides.map((side) => (
        <button key={side} type="button" onClick={leaving(() => continueWith(side))}>
          {texts.continueWith('AB'.charAt(side))}
        </button>
      ))}
      <button type="button" className="primary" onClick={() => dialogs.open('share')}>
        {texts.share}
      </button>
    </div>
  );
}

/** Returns a ref for the card, which takes the focus from a control that it hides. */
function useFocusFromHidden() {
  const card = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (document.activeElement?.closest('.panels, .phone-bar, .stage-controls, .sentence'))
      card.current?.focus({ preventScroll: true });
  }, []);
  return card;
}

export function ResultCard({ isStale, onChange, ...described }: Props) {
  const { result, text } = described;
  const words = useWords();
  const texts = compareTextsOf(words).result;
  const title = useComparisonTitle();
  const ranges = useSeedRanges(result);
  useEffect(() => measureOtherSeeds(result), [result]);
  return (
    <section
      ref={useFocusFromHidden()}
      className="result-card"
      tabIndex={-1}
      aria-label={texts.name}
      aria-busy={isStale}
    >
      <header>
        {title && <p className="result-title">{title}</p>}
        <h2>{text.sentence}</h2>
        {text.detail && <p className="muted">{text.detail}</p>}
        <IconButton icon={X} name={texts.close} onClick={leaving(() => setResultCardOpen(false))} />
      </header>
      <ResultSides {...described} ranges={ranges ? describeRanges(result, ranges, words) : ['', '']} />
      <footer>
        <ResultBasis text={text} onChange={onChange} />
        <ResultButtons />
      </footer>
    </section>
  );
}
