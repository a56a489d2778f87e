// The Disk section of a server's details: its RDB and AOF files, and how many keys would survive a kill or a
// power loss now.
import { stamp } from '../../../i18n/index.ts';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useWords } from '../../ui/words.tsx';
import { ChangeHighlight } from './ChangeHighlight.tsx';
import { ReportLines } from './ReportSection.tsx';
import { FactList } from './FactList.tsx';

export function DiskSection({ name, slotted }: { readonly name: string; readonly slotted: boolean }) {
  const { number } = useWords();
  const { disk: texts } = detailsTextsOf(useWords());
  const disk = useQuery({ kind: 'disk', name });
  if (!disk) return null;
  const { rdb, aof, child, inMemory, afterKill, afterOutage } = disk;
  const pairs: readonly (readonly [string, string])[] = [
    [texts.memory, texts.keys(number(inMemory))],
    [texts.afterKill, texts.keys(number(afterKill))],
    [texts.afterOutage, texts.keys(number(afterOutage))],
    [texts.rdb, rdb ? texts.file(number(rdb.keys), number(rdb.bytes)) : texts.none],
    [
      texts.aof,
      aof
        ? `${texts.file(number(aof.keys), number(aof.baseBytes + aof.appendedBytes))} · ${texts.appended(number(aof.appendedBytes), number(aof.changes))}`
        : texts.none,
    ],
    ...(child ? [[texts.child, texts.writes(child.type, stamp(child.endsAt))] as const] : []),
    ['save', disk.save || '""'],
    ['appendonly', `${disk.appendonly ? 'yes' : 'no'}, appendfsync ${disk.appendfsync}`],
  ];
  return (
    <>
      <FactList facts={pairs.map(([term, value]) => [term, <ChangeHighlight key={term} value={value} />])} />
      {slotted && (
        <>
          <h4>{texts.nodesConf}</h4>
          <ReportLines name={name} which="nodes.conf" />
        </>
      )}
    </>
  );
}
