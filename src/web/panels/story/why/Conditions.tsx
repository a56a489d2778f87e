// The answer to "Why not?": a checklist of the conditions for something that did not happen, such as a
// failover.
import { stamp } from '../../../../i18n/index.ts';
import type { WhyTexts } from '../../../../i18n/index.ts';
import type { AnswerTo } from '../../../store/index.ts';
import { useQuery } from '../../../ui/run/useQuery.ts';
import { scrollAnswerIntoView } from './scrollIntoView.ts';
import { CauseStep } from './CauseStep.tsx';

type Condition = AnswerTo<{ readonly kind: 'whyNot'; readonly about: number }>['conditions'][number];

const QUERY_INTERVAL_MS = 500;

/**
 * Returns the sentence for a condition. The cast is needed because the compiler cannot match each text to its
 * kind.
 */
const textOf = ({ condition: texts }: WhyTexts, condition: Condition): string =>
  (texts[condition.what] as (of: Condition) => string)(condition);

function ConditionRow({ condition, texts }: { readonly condition: Condition; readonly texts: WhyTexts }) {
  return (
    <li data-met={condition.met}>
      <span className="why-mark" aria-hidden="true">
        {condition.met ? '✓' : '✗'}
      </span>
      <span className="unseen">{condition.met ? texts.met : texts.unmet} </span>
      {textOf(texts, condition)}
      {condition.what === 'votes' && (
        <ul className="why-beside">
          {condition.voters.map(({ name, word, status }) => (
            <li key={name}>{word ? <CauseStep note={word} among={[]} /> : texts.silent(name, status)}</li>
          ))}
        </ul>
      )}
    </li>
  );
}

/**
 * Lists the conditions, each marked as met or not. `about` is the number of a note, or the name of a replica
 * that has not taken over.
 */
export function Conditions({ about, texts }: { readonly about: number | string; readonly texts: WhyTexts }) {
  const seen = useQuery({ kind: 'whyNot', about }, QUERY_INTERVAL_MS);
  if (!seen) return null;
  return (
    <>
      <h4>
        {texts.conditions} <span className="muted">{texts.asOf(stamp(seen.at))}</span>
      </h4>
      <ul ref={scrollAnswerIntoView} className="why-conditions" aria-label={texts.conditions}>
        {seen.conditions.map((condition) => (
          <ConditionRow key={condition.what} condition={condition} texts={texts} />
        ))}
      </ul>
    </>
  );
}
