// Offers the run that was left, in this visit or the last one, for as long as a person may want it back.
import { useEffect } from 'react';
import { presetNamed } from '../../../runs/share/presets';
import { useWords } from '../../ui/words';
import { useStore } from 'zustand';
import { clockText } from '../../ui/clock';
import { discard, goOn, keepRuns, offer } from './keeping';

export function KeptRun() {
  const { labels, time: texts } = useWords();
  const kept = useStore(offer);
  useEffect(keepRuns, []);
  if (!kept) return null;
  const preset = presetNamed(kept.preset ?? '');
  const count = kept.branches.reduce((sum, { own }) => sum + own.length, 0) - kept.given;
  return (
    <aside className="kept" aria-label={texts.goBack}>
      <button type="button" onClick={() => goOn(kept)}>
        {texts.goBack}
      </button>
      <button type="button" className="quiet" aria-label={texts.discard} onClick={discard}>
        ✕
      </button>
      <p>{texts.kept(preset ? labels.presets[preset.name] : labels.own, count, clockText(kept.at))}</p>
    </aside>
  );
}
