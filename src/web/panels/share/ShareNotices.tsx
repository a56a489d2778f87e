// The notices about a run that was opened: it was made with other rules, its hash differs, its transcript has
// a doubtful line, or the file was refused.
import { RULES } from '../../../runs/share/rules.ts';
import { controls, useStore } from '../../store/index.ts';
import type { ShareTexts } from '../../../i18n/index.ts';
import type { SharedRunInfo } from '../../store/index.ts';
import { Notice } from '../../ui/notices/Notice.tsx';
import { useRunState } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';

/** Returns the text of the notice about an opened run, or null if none is needed. */
function openedRunNotice(
  { from, rules, verdict, hints, idle, isPasted }: SharedRunInfo,
  { banner, transcript }: ShareTexts,
): string | null {
  if (from === 'transcript') {
    if (verdict === 'other') return banner.otherTranscript;
    const [first, ...rest] = hints ?? [];
    if (!first) return verdict === 'pending' ? transcript.computing : null;
    return [transcript.hint(first), ...(rest.length > 0 ? [transcript.more(rest.length)] : [])].join(' ');
  }
  if (verdict === 'pending') return null;
  const mismatchText = rules === RULES ? banner.changed : `${banner.rules(rules, RULES)} ${banner.differs}`;
  return (
    [isPasted && banner.withoutVerdict, verdict === 'other' && mismatchText, idle && banner.idle(idle)]
      .filter(Boolean)
      .join(' ') || null
  );
}

export function ShareNotices() {
  const texts = useWords().share;
  const shared = useRunState((state) => state.shared);
  const problem = useRunState((state) => state.problem);
  const banner = shared && openedRunNotice(shared, texts);
  return (
    <>
      {banner && <Notice text={banner} onClose={() => useStore.setState({ shared: null })} />}
      {problem?.kind === 'file' && (
        <Notice
          text={`${texts.file.refused(problem.name)} ${texts.why(problem.refusal)}`}
          onClose={controls.dismissProblem}
        />
      )}
    </>
  );
}
