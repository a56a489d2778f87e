// Finds the outcomes about lost data: a master that restarted with no keys, and replicas that copied an empty
// data set.
// Boundary: a log counts keys only when they are loaded or saved, so no outcome says how many were lost.
import { groupBy } from '../../../runs/lists.ts';
import type { ResolvedKeyCount } from '../factIndex.ts';
import type { LogFinding, LogOutcome } from '../types.ts';
import { SAME_TROUBLE_MS, createOutcome } from './endState.ts';
import type { EndState } from './endState.ts';

export function emptyDataOutcomes(ending: EndState): LogOutcome[] {
  const { processes, life, did, got } = ending;
  const counts = processes.flatMap(({ name }) => life(name).keyCounts).toSorted((a, b) => a.at - b.at);
  const empty = counts.filter(({ keys }) => keys === 0);
  /** Returns the key counts of a server and of its replicas. */
  const around = (name: string): ResolvedKeyCount[] =>
    counts.filter((one) => one.name === name || one.master === name);
  const hadBefore = ({ name, at }: ResolvedKeyCount) =>
    around(name).findLast((one) => one.at < at && one.keys > 0);
  const copies = empty.filter(({ source }) => source === 'copy');

  const masters = processes.flatMap(({ name }) => {
    const start = empty.findLast(
      (one) => one.name === name && one.source !== 'copy' && isReturnAsMaster(ending, one),
    );
    const had = start && hadBefore(start);
    if (!start || (start.source === 'file' && !had)) return [];
    const later = copies.filter(({ master, at }) => master === name && at >= start.at);
    const copied = [...groupBy(later, (one) => one.name).values()].flatMap((own) => own.slice(0, 1));
    const isRefilled = around(name).some(({ at, keys }) => at > start.at && keys > 0);
    const isCopied = got(name, 'copyDone').some(({ until }) => until >= start.at);
    const findings = keyCountFindings([had, start, ...copied]);
    return [
      createOutcome('backEmpty', [name], [], { findings, isLasting: !isRefilled && (!!had || isCopied) }),
    ];
  });

  const replicas = processes.flatMap(({ name }) => {
    const copy = life(name).keyCounts.at(-1);
    if (!copy || !copies.includes(copy)) return [];
    if (masters.some(({ findings }) => findings.some((one) => one.name === name))) return [];
    const had = hadBefore(copy);
    const lost = did(name, 'linkLost').findLast(({ about, at }) => about === copy.master && at < copy.at);
    const more = { other: copy.master, findings: keyCountFindings([had, copy]) };
    return had
      ? [createOutcome('emptied', [name], [], more)]
      : lost
        ? [createOutcome('copiedNothing', [name], [lost], more)]
        : [];
  });
  return [...masters, ...replicas];
}

const keyCountFindings = (counts: readonly (ResolvedKeyCount | undefined)[]): LogFinding[] =>
  counts
    .filter((one) => one !== undefined)
    .map(({ name, at, keys, source }) => {
      return {
        kind: keys > 0 ? 'hadKeys' : source === 'copy' ? 'emptyCopy' : 'emptyStart',
        name,
        from: at,
        keys,
      };
    });

/**
 * Whether a server really came back as the master at this start. A server also starts as a master when it has
 * been replaced, or is about to be made a replica.
 */
function isReturnAsMaster(
  { failovers, did, got }: EndState,
  { name, at, wasMaster }: ResolvedKeyCount,
): boolean {
  if (!(wasMaster ?? got(name, 'linkLost').some((fact) => fact.at < at))) return false;
  const last = failovers.findLast((one) => one.first.at < at && (one.name === name || one.old === name));
  if (last?.old === name) return false;
  const demotions = [
    ...did(name, 'follows', 'copyBegins'),
    ...failovers.flatMap((one) => (one.old === name ? one.first : [])),
  ];
  const demotedAt = demotions.reduce(
    (first, fact) => (fact.at >= at ? Math.min(first, fact.at) : first),
    Infinity,
  );
  return (
    demotedAt - at > SAME_TROUBLE_MS ||
    got(name, 'copyDone').some((fact) => fact.until >= at && fact.at < demotedAt)
  );
}
