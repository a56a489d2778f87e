// The Stream section of a server's details: the latest commands of its replication stream, and each replica's
// offset.
import { commandText } from '../../../i18n/formatting/wire.ts';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useWords } from '../../ui/words.tsx';
import { FactList } from './FactList.tsx';
import { ScrollRegion } from './ScrollRegion.tsx';

const MAX_STREAM_COMMANDS = 20;

export function StreamSection({ name }: { readonly name: string }) {
  const words = useWords();
  const { stream: texts } = detailsTextsOf(words);
  const stream = useQuery({ kind: 'stream', name, count: MAX_STREAM_COMMANDS });
  if (!stream) return null;
  const { replid, offset, firstByte, commands, replicas } = stream;
  return (
    <>
      <FactList facts={[[texts.history, <code key="id">{replid}</code>]]} />
      <p className="muted">
        {firstByte === null ? texts.nothing : texts.kept(words.number(firstByte), words.number(offset))}
      </p>
      <ul>
        {replicas.map((replica) => (
          <li key={replica.name}>
            {texts.replica(replica.name, replica.state, words.number(replica.offset))}
          </li>
        ))}
      </ul>
      {commands.length > 0 && (
        <ScrollRegion className="details-table" label={texts.caption}>
          <table>
            <thead>
              <tr>
                <th scope="col" className="figure">
                  {texts.columns.offset}
                </th>
                <th scope="col">{texts.columns.command}</th>
              </tr>
            </thead>
            <tbody>
              {commands.map((command) => (
                <tr key={command.offset}>
                  <td className="figure">{words.number(command.offset)}</td>
                  <td>
                    <code>{commandText(command.argv)}</code>
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </ScrollRegion>
      )}
    </>
  );
}
