// Shows a node's INFO, CLUSTER NODES, nodes.conf or sentinel.conf as Redis prints it, and marks changed
// lines. A line that starts with a node ID also gets the node's name.
import { useMemo } from 'react';
import type { Question } from '../../store/index.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { useValueBeforeNote } from './ChangeHighlight.tsx';
import { ScrollRegion } from './ScrollRegion.tsx';
import { useWords } from '../../ui/words.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';

type ReportKind = Extract<Question, { readonly kind: 'report' }>['which'];

const linesOf = (text: string): readonly string[] => text.split(/\r?\n/).filter((line) => line !== '');

/**
 * Splits a line into its name and the rest, so that it can be compared with its earlier version. The ping and
 * pong times of CLUSTER NODES are left out, because they change all the time.
 */
function splitReportLine(line: string, which: ReportKind): readonly [name: string, rest: string] {
  if (which === 'info') {
    const colon = line.indexOf(':');
    return colon < 0 ? [line, ''] : [line.slice(0, colon), line.slice(colon + 1)];
  }
  const [id = '', ...fields] = line.split(' ');
  return [
    id,
    which === 'nodes' ? fields.filter((_, at) => at !== 3 && at !== 4).join(' ') : fields.join(' '),
  ];
}

export function ReportLines({ name, which }: { readonly name: string; readonly which: ReportKind }) {
  const texts = detailsTextsOf(useWords());
  const text = useQuery({ kind: 'report', name, which })?.text;
  const before = useValueBeforeNote(text);
  const nodes = useRunState((state) => state.nodes);
  const names = useMemo(() => new Map(nodes.map((node) => [node.id, node.name])), [nodes]);
  const earlierLines = useMemo(
    () => new Map(linesOf(before ?? '').map((line) => splitReportLine(line, which))),
    [before, which],
  );
  if (text === undefined) return null;
  if (text === null) return <p className="muted">{texts.notRunning(name)}</p>;
  return (
    <ScrollRegion className="details-report" label={`${name} ${which}`}>
      {linesOf(text).map((line, at) => {
        const [lineName, rest] = splitReportLine(line, which);
        const hasChanged = earlierLines.size > 0 && earlierLines.get(lineName) !== rest;
        return (
          <span
            key={`${at} ${lineName}`}
            data-changed={hasChanged}
            title={hasChanged ? texts.changed : undefined}
          >
            {names.has(lineName) && <b>{names.get(lineName)} </b>}
            {line}
          </span>
        );
      })}
    </ScrollRegion>
  );
}
