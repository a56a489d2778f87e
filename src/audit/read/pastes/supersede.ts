// Appends a later paste to an earlier one about the same deployment, and removes the outputs that it
// supersedes.
// Boundary: it takes and returns text. The order of outputs within one paste says little, but that of two
// pastes is known.
import { countSlots } from '../../../runs/slotRanges.ts';
import { detectChanges } from './changes.ts';
import { clusterViewsIn } from '../cluster/clusterViews.ts';
import type { ClusterView } from '../cluster/clusterViews.ts';
import { isNoticeOrSection } from '../text/headings.ts';
import { cleanLines } from '../text/cleanLines.ts';
import type { PastedLine } from '../text/cleanLines.ts';
import { outdatedKubectlRows, kubectlRowNames } from './outdatedRows.ts';
import { CHANGED_PASTE_LINE, isPasteSeparator, LATER_PASTE_LINE } from './separators.ts';
import { outlastsFailover, withoutEmptyPastes } from './earlierPastes.ts';
import { formatRecalledSettings } from './recalledSettings.ts';
import { scanBlocks } from '../text/scan.ts';
import type { LineBlock } from '../text/scan.ts';
import { itemsOfType, isLocal } from '../scanItems.ts';
import type { ScanItem, InfoReply } from '../scanItems.ts';
import { hasStaleImport } from '../cluster/staleViews.ts';
import { parseOutputOwner } from '../text/title.ts';
import { readTopology } from '../readTopology.ts';
import type { Server, SourceName } from '../topology.ts';

interface PastedOutput extends LineBlock {
  readonly sources: readonly SourceName[];
  /** The prompt or title above the output. */
  readonly heading: LineBlock | null;
  /**
   * The address in that heading. Empty if it has none, or only one that every server has, such as
   * 127.0.0.1:6379.
   */
  readonly owner: string;
}

const clusterLists: ReadonlySet<SourceName> = new Set([
  'CLUSTER NODES',
  'CLUSTER SHARDS',
  'CLUSTER SLOTS',
  'cluster check',
  'redis-cli --cluster info',
]);

function addressIn(heading: LineBlock | null): string {
  const owner = heading && parseOutputOwner(heading.lines[0]?.text ?? '');
  if (!owner || (isLocal(owner.host) && [null, 6379, 26_379].includes(owner.port))) return '';
  return `${owner.host} ${owner.port ?? 6379}`;
}

function outputsIn(text: string): readonly PastedOutput[] {
  const outputs: PastedOutput[] = [];
  let heading: LineBlock | null = null;
  let asides: readonly PastedLine[] = [];
  for (const block of scanBlocks(cleanLines(text) ?? [])) {
    const { found, lines } = block;
    if (found[0]?.type === 'heading') {
      if (isNoticeOrSection(found[0].text)) asides = [...asides, ...lines];
      else [heading, asides] = [block, []];
    }
    const sources = itemsOfType(found, 'source').map(({ source }) => source);
    if (sources.length === 0) continue;
    // A second output below one heading may be from any server.
    const owner = outputs.at(-1)?.heading === heading ? '' : addressIn(heading);
    outputs.push({ found, lines: [...asides, ...lines], sources, heading, owner });
    asides = [];
  }
  return outputs;
}

const itemsIn = (outputs: readonly LineBlock[]): readonly ScanItem[] => outputs.flatMap(({ found }) => found);

const textOf = (outputs: readonly PastedOutput[]): string =>
  outputs
    .flatMap(({ heading, lines }) => [...(heading?.lines ?? []), ...lines].map(({ text }) => text))
    .join('\n');

const slotCountIn = (found: readonly ScanItem[]): number =>
  countSlots([...new Map(itemsOfType(found, 'server').flatMap(({ seen }) => seen.slots ?? []))]);

/**
 * The time between the latest pings in two CLUSTER NODES outputs below which they count as simultaneous. A
 * script asks one node after the other within this time.
 */
const SAME_INSTANT_MS = 3000;

const latestPingTimeOf = (views: readonly ClusterView[]): number =>
  views.flatMap(({ nodes }) => nodes).reduce((most, { heardAtMs = 0 }) => Math.max(most, heardAtMs), 0);

/**
 * Whether a later cluster view complements the earlier one instead of replacing it. It does if it is another
 * node's view at the same instant, shows a stale import, or if one node suspects the other: both are then
 * needed to tell a partition from a death.
 */
function isSecondOpinion(earlier: readonly ScanItem[], later: readonly ScanItem[]): boolean {
  const before = clusterViewsIn(earlier);
  const after = clusterViewsIn(later);
  if (before.some(({ own }) => after.some((view) => view.own.id === own.id))) return false;
  if (
    latestPingTimeOf(before) > 0 &&
    Math.abs(latestPingTimeOf(after) - latestPingTimeOf(before)) < SAME_INSTANT_MS
  )
    return true;
  if (hasStaleImport([...earlier, ...later])) return true;
  const views = [...before, ...after];
  const asked = new Set(views.map(({ own }) => own.id));
  return views.some(({ nodes }) => nodes.some(({ id, state }) => state === 'fail?' && asked.has(id)));
}

/** Matches the INFO fields that appear and disappear with the role and the link. */
const replicationField = /^(?:master_|slave|repl|second_|min_slaves)/;

function outdatesInfo(
  { fields: later }: InfoReply,
  { fields: earlier }: InfoReply,
  isSameOwner: boolean,
): boolean {
  const isEqual = (name: string): boolean => earlier.has(name) && earlier.get(name) === later.get(name);
  const isSameMaster = later.get('role') === 'master' && isEqual('role') && isEqual('master_replid');
  return (
    (isSameOwner || isSameMaster || isEqual('run_id')) &&
    [...earlier.keys()].every((name) => later.has(name) || (later.has('role') && replicationField.test(name)))
  );
}

/**
 * Returns the names of the masters that a sentinel's reply lists, or else of the one that it was asked about.
 */
function mastersIn({ found, heading }: PastedOutput): readonly string[] {
  const listed = itemsOfType(found, 'watched').map(({ watched }) => watched.name);
  const asked = /sentinel (?:replicas|slaves|sentinels) "?([^\s"]+)/i.exec(heading?.lines[0]?.text ?? '');
  return listed.length > 0 ? listed : (asked?.slice(1) ?? []);
}

/**
 * Whether a later SENTINEL reply replaces an earlier one. It does not if it is from another sentinel, which
 * may differ, or about another master.
 */
function outdatesReply(later: PastedOutput, earlier: PastedOutput): boolean {
  const masters = mastersIn(later);
  return (
    (later.owner === earlier.owner || later.owner === '' || earlier.owner === '') &&
    (masters.length === 0 || mastersIn(earlier).every((name) => masters.includes(name)))
  );
}

function isOutdated(old: PastedOutput, source: SourceName, later: readonly PastedOutput[]): boolean {
  const alike = later.filter(({ sources }) => sources.includes(source));
  if (clusterLists.has(source)) {
    const found = itemsIn(alike);
    const isWhole =
      alike.length > 0 &&
      itemsOfType(found, 'server').length !== 1 &&
      slotCountIn(found) >= slotCountIn(old.found);
    return isWhole && !isSecondOpinion(old.found, found);
  }
  if (source.startsWith('SENTINEL')) return alike.some((one) => outdatesReply(one, old));
  const own = alike.filter(({ owner }) => owner === old.owner);
  if (source === 'CONFIG GET') {
    const namesIn = (found: readonly ScanItem[]) =>
      itemsOfType(found, 'settings').flatMap(({ settings }) => Object.keys(settings));
    const names = new Set(namesIn(itemsIn(own)));
    return names.size > 0 && namesIn(old.found).every((name) => names.has(name));
  }
  const infos = itemsOfType(old.found, 'info');
  if (infos.length === 0) return !source.startsWith('kubectl') && old.owner !== '' && own.length > 0;
  return infos.every(({ info }) =>
    alike.some((one) =>
      itemsOfType(one.found, 'info').some((next) =>
        outdatesInfo(
          next.info,
          info,
          one.owner === old.owner && (old.owner !== '' || source === 'CLUSTER INFO'),
        ),
      ),
    ),
  );
}

function serversIn(text: string): readonly Server[] {
  const topology = readTopology(text);
  return 'why' in topology ? [] : topology.servers;
}

/** Returns the role, master and health of each server in a text as one string, by its address. */
function statesIn(text: string): ReadonlyMap<string, string> {
  const servers = serversIn(text);
  const addresses = new Map(
    servers.map(({ name, ip, hostname, port }) => [name, `${ip || hostname} ${port}`]),
  );
  return new Map(
    servers.map(({ name, role, master, state }) => [
      addresses.get(name) ?? '',
      `${role} ${addresses.get(master ?? '')} ${state}`,
    ]),
  );
}

/**
 * Returns those of the `others` that contradict the later paste, if that shows a change. After a failover or
 * a repair, what servers said before would otherwise outweigh the later list.
 */
function contradictedOutputs(
  outdated: readonly PastedOutput[],
  others: readonly PastedOutput[],
  later: string,
): readonly PastedOutput[] {
  const now = statesIn(later);
  const differs = (states: ReadonlyMap<string, string>): boolean =>
    [...now].some(([address, state]) => (states.get(address) ?? state) !== state);
  if (outdated.length === 0 || !differs(statesIn(textOf(outdated)))) return [];
  return others.filter((one) => {
    if (one.sources.some(outlastsFailover)) return false;
    const isSummary = one.sources.every((source) => source === 'CLUSTER INFO');
    return isSummary || differs(statesIn(`${textOf([one])}\n\n${later}`));
  });
}

const isList = ({ sources }: PastedOutput): boolean =>
  sources.some((source) => clusterLists.has(source) || source.startsWith('SENTINEL'));

/**
 * Whether a first SENTINEL masters reply shows a failover: it names a former replica, which answers as a
 * master. If there is an earlier reply, the new one may just be a second opinion.
 */
function showsFailover(old: readonly PastedOutput[], added: readonly PastedOutput[]): boolean {
  const found = itemsIn(added.filter(({ sources }) => sources.includes('SENTINEL masters')));
  const watches = itemsOfType(found, 'watched');
  if (watches.length === 0 || watches.some(({ reportsReplica }) => reportsReplica)) return false;
  if (old.some(({ sources }) => sources.includes('SENTINEL masters'))) return false;
  const replicas = serversIn(textOf(old)).filter(({ role }) => role === 'replica');
  return itemsOfType(found, 'server').some(
    ({ seen: { role, state, host, port } }) =>
      role === 'master' &&
      state === 'ok' &&
      replicas.some((one) => one.port === port && [one.ip, one.hostname].includes(host)),
  );
}

/**
 * Whether a new SENTINEL replicas reply shows a failover: it lists the former master as a replica, and a
 * former replica is now the master.
 */
function listsFormerMaster(old: readonly PastedOutput[], added: readonly PastedOutput[]): boolean {
  const now = serversIn(textOf(added.filter(({ sources }) => sources.includes('SENTINEL replicas'))));
  if (now.length === 0) return false;
  const before = serversIn(textOf(old));
  const was = ({ ip, hostname, port }: Server) =>
    before.find((one) => one.port === port && one.ip === ip && one.hostname === hostname)?.role;
  return (['master', 'replica'] as const).every((role) =>
    now.some((one) => one.role === role && (was(one) ?? role) !== role),
  );
}

/**
 * Returns the old outputs to remove: those that a later output of the same kind replaces, and those that
 * contradict it.
 */
function supersededOutputs(
  old: readonly PastedOutput[],
  later: string,
  otherRoles: ReadonlySet<number>,
): ReadonlySet<PastedOutput> {
  const added = outputsIn(later);
  const outdated = old.filter((one) => one.sources.every((source) => isOutdated(one, source, added)));
  // The INFO of one server cannot replace a list of all.
  const others = old.filter((one) => !outdated.includes(one) && (!isList(one) || added.some(isList)));
  const hasOtherRoles = ({ lines }: PastedOutput): boolean =>
    lines.some(({ number }) => otherRoles.has(number));
  const isOvertaken =
    outdated.some(hasOtherRoles) || showsFailover(old, added) || listsFormerMaster(old, added);
  const overtaken = others.filter(
    (one) => isOvertaken && hasOtherRoles(one) && !one.sources.some(outlastsFailover),
  );
  return new Set([...outdated, ...overtaken, ...contradictedOutputs(outdated, others, later)]);
}

/**
 * Appends a later paste to the earlier text, below a separator line, and removes what it supersedes.
 * `hasSuperseded` says whether anything was removed.
 */
export function appendLaterPaste(
  earlier: string,
  later: string,
): { readonly text: string; readonly hasSuperseded: boolean } {
  const all = earlier.split(earlier.includes('\n') ? '\n' : '\r');
  const both = scanBlocks(cleanLines([...all, '', LATER_PASTE_LINE, later].join('\n')) ?? []);
  const { hasChanged, otherRoles } = detectChanges(itemsIn(both), all.length + 1);
  const old = outputsIn(earlier);
  const added = itemsIn(outputsIn(later));
  const gone = supersededOutputs(old, later, new Set(otherRoles));
  const numbers = new Set([
    ...[...gone].flatMap(({ lines }) => lines.map(({ number }) => number)),
    ...old.flatMap((one) => outdatedKubectlRows(one, added)),
  ]);
  const staying = old.filter(({ lines }) => lines.some(({ number }) => !numbers.has(number)));
  const headings = new Set(staying.map(({ heading }) => heading));
  for (const { heading } of old)
    if (!headings.has(heading))
      for (const { number, text } of heading?.lines ?? []) if (!isPasteSeparator(text)) numbers.add(number);
  // One line may hold several outputs.
  for (const one of old)
    if (!gone.has(one) && kubectlRowNames(one.found).length === 0)
      for (const { number } of one.lines) numbers.delete(number);
  const kept = all.filter((_, at) => !numbers.has(at + 1));
  const isOfSentinels = [...gone].some(({ sources }) => sources.includes('SENTINEL replicas'));
  const recalled =
    gone.size > 0 && hasChanged
      ? formatRecalledSettings(isOfSentinels ? 'SENTINEL replicas' : 'INFO', {
          before: serversIn(earlier),
          left: serversIn(kept.join('\n')),
          later: serversIn(later),
        })
      : [];
  const rest = withoutEmptyPastes([
    ...kept,
    '',
    ...recalled,
    hasChanged ? CHANGED_PASTE_LINE : LATER_PASTE_LINE,
  ])
    .join('\n')
    .trimEnd();
  return { text: rest === '' ? later : `${rest}\n${later}`, hasSuperseded: numbers.size > 0 };
}
