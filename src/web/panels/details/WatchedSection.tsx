// The section of a sentinel's details that lists the instances it monitors, and what it believes about each.
import { useQuery } from '../../ui/run/useQuery.ts';
import { useWords } from '../../ui/words.tsx';
import { ChangeHighlight } from './ChangeHighlight.tsx';
import { ScrollRegion } from './ScrollRegion.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import { TableHead } from '../../ui/controls/TableHead.tsx';

export function WatchedSection({ name }: { readonly name: string }) {
  const words = useWords();
  const { watched: texts, notRunning, link } = detailsTextsOf(words);
  const answer = useQuery({ kind: 'watched', name });
  if (!answer) return null;
  if (answer.rows === null) return <p className="muted">{notRunning(name)}</p>;
  return (
    <ScrollRegion className="details-table" label={texts.caption(name)}>
      <table>
        <TableHead names={[texts.who, texts.holds]} />
        <tbody>
          {answer.rows.map(({ name: instance, role, flags, okPing, replica, vote }) => {
            const detailLines = [
              texts.okPing(link.ago(words.length(okPing * 1000))),
              replica && texts.replica(replica.linkUp, words.number(replica.offset), replica.priority),
              vote && texts.vote(vote.for, vote.epoch),
            ];
            return (
              <tr key={`${role} ${instance}`}>
                <th scope="row">
                  {instance} <span className="muted">{role === 'master' ? words.terms : role}</span>
                </th>
                <td>
                  <ChangeHighlight value={flags === '' ? texts.well : flags} />
                  {detailLines.map((line) => line && <small key={line}>{line}</small>)}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </ScrollRegion>
  );
}
