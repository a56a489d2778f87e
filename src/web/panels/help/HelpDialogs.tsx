// The two help dialogs: keyboard shortcuts, and About, which says how closely the simulation matches Redis.
import { fidelity as en } from '../../../i18n/en/fidelity.ts';
import type { Fidelity } from '../../../i18n/texts/panels/fidelity.ts';
import { fidelity as ko } from '../../../i18n/ko/fidelity.ts';
import { readingTextsOf } from '../../../i18n/lazy/reading.ts';
import { ModalDialog } from '../../ui/dialogs/ModalDialog.tsx';
import { useWords } from '../../ui/words.tsx';
import { TableHead } from '../../ui/controls/TableHead.tsx';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './help.css?inline';

addStyles(styles);

export function ShortcutsDialog() {
  const { labels } = useWords();
  return (
    <ModalDialog title={labels.page.keys}>
      <dl className="keys">
        {readingTextsOf(useWords()).keys.map(([keys, description]) => (
          <div key={keys}>
            <dt>
              <kbd>{keys}</kbd>
            </dt>
            <dd>{description}</dd>
          </div>
        ))}
      </dl>
    </ModalDialog>
  );
}

function TimingTables({ title, text, head, groups }: Fidelity['times']) {
  const [firstHeading, ...columnHeadings] = head;
  return (
    <section>
      <h3>{title}</h3>
      <p>{text}</p>
      {groups.map(({ caption, rows }) => (
        <table key={caption} className="times">
          <caption>{caption}</caption>
          <TableHead
            names={[
              <span key="name" className="unseen">
                {firstHeading}
              </span>,
            ]}
            figures={columnHeadings}
          />
          <tbody>
            {rows.map(([name, ...metrics]) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                {metrics.map((value, index) => (
                  <td key={columnHeadings[index]} className="figure">
                    {value}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      ))}
    </section>
  );
}

function Differences({ title, each }: Fidelity['differ']) {
  return (
    <section>
      <h3>{title}</h3>
      <dl className="differences">
        {each.map(({ why, requests }) => (
          <div key={why}>
            <dt>{why}</dt>
            {requests.map((request) => (
              <dd key={request}>
                <code>{request}</code>
              </dd>
            ))}
          </div>
        ))}
      </dl>
    </section>
  );
}

export function AboutDialog() {
  const { labels, language } = useWords();
  const fidelity = { en, ko }[language];
  return (
    <ModalDialog title={labels.page.about}>
      {fidelity.sections.map(([title, text]) => (
        <section key={title}>
          <h3>{title}</h3>
          <p>{text}</p>
        </section>
      ))}
      <TimingTables {...fidelity.times} />
      <Differences {...fidelity.differ} />
    </ModalDialog>
  );
}
