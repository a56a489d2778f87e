// The dialogs that explain: the glossary, the list of keys, what is simulated.
import { termIds } from '../../../i18n';
import type { Reading } from '../../../i18n';
import { EDITOR_META } from '../../../runs/share/siteFiles';
import { sectionsIn } from '../../../runs/share/sitePaths';
import { metaContent } from '../../offline/register';
import { DialogFrame } from '../../ui/DialogFrame';
import { Meaning } from '../../ui/Meaning';
import { useWords } from '../../ui/words';

export function GlossaryDialog() {
  const { labels, stage, language } = useWords();
  const { legend } = stage.data;
  const glossary = useWords().reading.glossary;
  return (
    <DialogFrame title={labels.page.glossary}>
      {metaContent(EDITOR_META) && (
        <p>
          <a href={sectionsIn(language).glossary} target="_blank">
            {labels.page.wholeGlossary} <span aria-hidden="true">↗</span>
          </a>
        </p>
      )}
      <dl className="glossary">
        {termIds.map((id) => (
          <div key={id}>
            <dt>{glossary[id].word}</dt>
            <dd>
              <Meaning entry={glossary[id]} />
            </dd>
          </div>
        ))}
      </dl>
      <section>
        <h3>{legend.title}</h3>
        <dl className="marks-legend">
          {legend.marks.map(([mark, meaning]) => (
            <div key={mark}>
              <dt>{mark}</dt>
              <dd>{meaning}</dd>
            </div>
          ))}
        </dl>
      </section>
    </DialogFrame>
  );
}

export function KeysDialog() {
  const { labels } = useWords();
  return (
    <DialogFrame title={labels.page.keys}>
      <dl className="keys">
        {useWords().reading.keys.map(([keys, what]) => (
          <div key={keys}>
            <dt>
              <kbd>{keys}</kbd>
            </dt>
            <dd>{what}</dd>
          </div>
        ))}
      </dl>
    </DialogFrame>
  );
}

function Times({ title, text, head, groups }: Reading['fidelity']['times']) {
  const [what, ...whose] = head;
  return (
    <section>
      <h3>{title}</h3>
      <p>{text}</p>
      {groups.map(({ caption, rows }) => (
        <table key={caption} className="times">
          <caption>{caption}</caption>
          <thead>
            <tr>
              <th scope="col">
                <span className="unseen">{what}</span>
              </th>
              {whose.map((each) => (
                <th key={each} scope="col" className="figure">
                  {each}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(([name, ...metrics]) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                {metrics.map((figure, index) => (
                  <td key={whose[index]} className="figure">
                    {figure}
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

function Differences({ title, each }: Reading['fidelity']['differ']) {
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
  const { labels } = useWords();
  const fidelity = useWords().reading.fidelity;
  return (
    <DialogFrame title={labels.page.about}>
      {fidelity.sections.map(([title, text]) => (
        <section key={title}>
          <h3>{title}</h3>
          <p>{text}</p>
        </section>
      ))}
      <Times {...fidelity.times} />
      <Differences {...fidelity.differ} />
    </DialogFrame>
  );
}
