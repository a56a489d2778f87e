// The row below two compared worlds while a mitigation is replayed: first its question, then the verdict.
import { mitigation as en } from '../../../i18n/en/mitigation';
import { mitigation as ko } from '../../../i18n/ko/mitigation';
import type { Mitigation } from '../../../offers/mitigation/mitigation';
import { mitigationVerdict } from '../../../offers/mitigation/mitigationVerdict';
import type { RunResult } from '../../../offers/mitigation/mitigationVerdict';
import { beside, front, useLiveOf, useStateOf, useStore } from '../../store';
import type { RunStores } from '../../store';
import { useWords } from '../../ui/words';
import { useTerminalErrors } from '../story/Counters';

/** Returns a run's result, or null before the instant `until` (µs). */
function useRunResult(stores: RunStores, until: number): RunResult | null {
  const totals = useLiveOf(stores, (live) => (live.at >= until ? live.totals : null));
  const ring = useStateOf(stores, (state) => state.ring);
  const clients = useLiveOf(stores, (live) => live.clients);
  const terminalErrors = useTerminalErrors(stores);
  if (!totals || ring.length === 0) return null;
  return { totals: { ...totals, errors: totals.errors + terminalErrors }, ring, clients };
}

export function MitigationResult({ mitigation }: { readonly mitigation: Mitigation }) {
  const { compare, language } = useWords();
  const texts = { en, ko }[language];
  const isPlaying = useStore((state) => state.playing);
  const original = useRunResult(front, mitigation.until);
  const mitigated = useRunResult(beside, mitigation.until);
  const verdict = original && mitigated && mitigationVerdict(mitigation, original, mitigated);
  return (
    // While the runs play on, the figures change too often to be read aloud.
    <div className="mitigation-result" role="status" aria-busy={isPlaying} data-helped={verdict?.hasHelped}>
      <strong>{verdict ? texts.answer(verdict) : compare.wouldHelp[mitigation.kind]}</strong>
      <p>{verdict ? texts.details(verdict) : texts.replaying}</p>
    </div>
  );
}
