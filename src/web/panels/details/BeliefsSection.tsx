// The Beliefs section of the Details panel: a matrix of which process suspects which, and the facts on which
// running processes disagree.
import { slotsText } from '../../../i18n/index.ts';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import type { Dispute, HealthOpinion } from '../../store/index.ts';
import { useWords } from '../../ui/words.tsx';
import { useDisputes } from './useDisputes.ts';
import { ScrollRegion } from './ScrollRegion.tsx';
import { TableHead } from '../../ui/controls/TableHead.tsx';

/** The most columns that fit in the matrix. With more nodes, only the suspected ones get a column. */
const MAX_MATRIX_COLUMNS = 8;
/** The most processes that are listed for one opinion. The rest are counted. */
const MAX_LISTED_NAMES = 8;

const isUnsuspected = (held: HealthOpinion): boolean => held === 'ok' || held === 'myself';

function SuspicionMatrix({
  about,
  rows,
}: {
  readonly about: readonly string[];
  readonly rows: SuspicionRows;
}) {
  const { beliefs: texts } = detailsTextsOf(useWords());
  const suspected = about.map((_, at) => rows.some(({ holds }) => !isUnsuspected(holds[at] ?? 'ok')));
  if (!suspected.includes(true)) return <p className="muted">{texts.nobodySuspects}</p>;
  const columns = about.flatMap((name, at) =>
    about.length <= MAX_MATRIX_COLUMNS || suspected[at] ? [[name, at] as const] : [],
  );
  return (
    <ScrollRegion className="details-table details-matrix" label={texts.matrix}>
      <table>
        <TableHead names={[texts.who, ...columns.map(([name]) => name)]} />
        <tbody>
          {rows.map(({ by, holds }) => (
            <tr key={by}>
              <th scope="row">{by}</th>
              {columns.map(([name, at]) => (
                <td key={name} data-held={holds[at]}>
                  {texts.held[holds[at] ?? 'ok']}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  );
}
type SuspicionRows = readonly { readonly by: string; readonly holds: readonly HealthOpinion[] }[];

/** One disputed fact, with each opinion and the processes that hold it. */
function DisputeItem({ dispute: { topic, about, says } }: { readonly dispute: Dispute }) {
  const words = useWords();
  const { beliefs: texts } = detailsTextsOf(words);
  const describeOpinion = (what: string): string => {
    if (topic === 'state') return texts.states[what as HealthOpinion] ?? what;
    if (topic === 'slots') return what || texts.nobody;
    if (topic !== 'role') return what;
    const [role = '', master = ''] = what.split(' ');
    return role === 'replica'
      ? texts.replicaOf(words.role.replica, master)
      : role === 'master'
        ? words.role.master
        : what;
  };
  const listNames = (by: readonly string[]): string =>
    by.length > MAX_LISTED_NAMES
      ? `${by.slice(0, MAX_LISTED_NAMES).join(', ')} +${by.length - MAX_LISTED_NAMES}`
      : by.join(', ');
  return (
    <li data-topic={topic}>
      <strong>{texts.topics[topic](topic === 'slots' ? slotsText(about) : about)}</strong>
      <ul>
        {says.map(({ what, by }) => (
          <li key={what}>
            {describeOpinion(what)} <span className="muted">— {listNames(by)}</span>
          </li>
        ))}
      </ul>
    </li>
  );
}

export function BeliefsSection() {
  const { beliefs: texts } = detailsTextsOf(useWords());
  const answer = useDisputes();
  if (!answer) return null;
  const { about, suspicions, disputes } = answer;
  return (
    <>
      <SuspicionMatrix about={about} rows={suspicions} />
      <h4>{texts.disputes}</h4>
      {disputes.length === 0 && <p className="muted">{texts.agree}</p>}
      <ul className="details-disputes">
        {disputes.map((dispute) => (
          <DisputeItem key={`${dispute.topic} ${dispute.about}`} dispute={dispute} />
        ))}
      </ul>
    </>
  );
}
