// The Log section of a node's details: the log lines of a server or sentinel, as Redis writes them. It stays
// scrolled to the newest line.
import { useQuery } from '../../ui/run/useQuery.ts';
import { useWords } from '../../ui/words.tsx';
import { ScrollRegion } from './ScrollRegion.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';

export function LogSection({ name }: { readonly name: string }) {
  const { log: texts, sections } = detailsTextsOf(useWords());
  const log = useQuery({ kind: 'log', name });
  if (!log) return null;
  const { lines, total } = log;
  if (total === 0) return <p className="muted">{texts.empty}</p>;
  const dropped = total - lines.length;
  return (
    <>
      {dropped > 0 && <p className="muted">{texts.newest(lines.length)}</p>}
      <ScrollRegion className="details-report details-log" label={`${name} ${sections.log}`}>
        <div>
          {lines.map((line, at) => (
            <span key={`${dropped + at} ${line}`}>{line}</span>
          ))}
        </div>
      </ScrollRegion>
    </>
  );
}
