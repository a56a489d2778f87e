// Decides which simulated version each server of a model gets: its own, the nearest one, or an assumed one.
// Boundary: engine/versions says which is the nearest, and audit/read finds the versions in the pasted
// output.
import {
  DEFAULT_VERSION,
  canShareCluster,
  isSimulated,
  nearestBeside,
  parseRelease,
  traitsOf,
  versions,
} from '../../engine/versions/index.ts';
import type { Version } from '../../engine/versions/index.ts';
import { mostCommon } from '../../runs/lists.ts';
import type { Topology } from '../read/index.ts';
import { commandStep } from './assumptions.ts';
import type { Answers, Assumption, AssumptionCollector } from './assumptions.ts';
import type { ModelMembers } from './members.ts';
import { assumeNewerMasters } from './newerMasters.ts';
import type { KnownSentinelVersions } from './recoveryData.ts';
import { plainRelease, releaseIn } from './releases.ts';

export interface ModelVersions {
  /** The version of each server that is not in `own`, and of sentinels that have not reported theirs. */
  readonly usual: Version;
  readonly own: ReadonlyMap<string, Version>;
}

/**
 * Whether a version string names a release with its minor number. A product's name alone, or an image's major
 * version, does not.
 */
const isNumbered = (text: string | null): boolean =>
  releaseIn(text) !== null && /\d\.\d/.test(plainRelease(text));

function nameOf(answer: string): string {
  const { product = 'Redis', number = 0 } = parseRelease(answer) ?? {};
  return `${product} ${Math.floor(number / 100)}.${number % 100}`;
}

/**
 * Returns the likely release of the servers that report none, with the evidence. It is what most others run,
 * or else what a hint in the output says, or else '' for the default, 7.0.
 */
function likelyReleaseIn(
  { versionSign }: Topology,
  told: readonly string[],
): { readonly release: string } & Pick<Assumption, 'by'> {
  const other = mostCommon(told.filter(isNumbered)) ?? mostCommon(told);
  const differ = new Set(told.filter(isNumbered).map(nameOf)).size > 1;
  if (other !== undefined) return { release: other, by: differ ? 'someOthers' : 'others' };
  return versionSign ? { release: versionSign.release || 'Redis', by: versionSign.by } : { release: '' };
}

/**
 * Returns the running servers among `names` that replicate or have replicas, so that their version is worth
 * asking for. The master of a replica without a link comes first, since a newer version would explain that.
 */
function serversToAskForVersion(
  servers: ModelMembers['servers'],
  names: readonly string[],
): readonly string[] {
  const copied = new Set(servers.map(({ master }) => master));
  const unread = new Set(servers.flatMap(({ master, link }) => (link === 'down' ? master : [])));
  return servers
    .filter(
      ({ name, state, master }) => names.includes(name) && state === 'ok' && (master || copied.has(name)),
    )
    .map(({ name }) => name)
    .toSorted((a, b) => Number(unread.has(b)) - Number(unread.has(a)));
}

export function versionsOf(
  topology: Topology,
  { servers }: ModelMembers,
  answers: Answers,
  gaps: AssumptionCollector,
): ModelVersions {
  const told = servers.flatMap(({ version }) => (releaseIn(version) ? plainRelease(version) : []));
  // An answer about all servers without a release holds for these masters, too.
  const newer =
    'version' in answers && !('master-version' in answers) ? null : assumeNewerMasters(topology, gaps);
  const open = servers.filter(({ name, version }) => !isNumbered(version) && !newer?.names.includes(name));
  const { release, by } = likelyReleaseIn(topology, told);
  const reported = told.flatMap((text) => releaseIn(text) ?? []);
  const likely = parseRelease(release);
  const value = likely ? nearestBeside(likely, reported) : DEFAULT_VERSION;
  const names = told.some(isNumbered) ? open.map(({ name }) => name) : [];
  const unasked = serversToAskForVersion(servers, names);
  const chosen =
    open.length === 0
      ? value
      : gaps.assume({
          key: 'version',
          value,
          input: { type: 'version' },
          names,
          ...(by && { by }),
          ...(unasked.length > 0 && { unasked }),
          alternatives: mayVersionDecide(servers) ? versions.filter((version) => version !== value) : [],
          ask: commandStep('INFO server', unasked[0] ?? names[0]),
        });
  const isAnswered = gaps.all.some((one) => one.key === 'version' && one.isAnswered);
  const texts = servers.map(({ name, version }) => {
    if (newer?.names.includes(name)) return nameOf(newer.version);
    if (isNumbered(version)) return plainRelease(version);
    return isAnswered ? nameOf(chosen) : plainRelease(version) || release || DEFAULT_VERSION;
  });
  const releases = new Map(
    [...new Set(texts)].flatMap((text) =>
      [parseRelease(text) ?? []].flat().map((one) => [text, one] as const),
    ),
  );
  const all = [...releases.values()];
  const rules = new Map([...releases].map(([text, one]) => [text, nearestBeside(one, all)]));
  const near = [...releases].filter(([, one]) => !isSimulated(one)).map(([text]) => text);
  if (near.length > 0)
    gaps.assume({
      key: 'release',
      value: near.join(', '),
      rules: near.flatMap((text) => rules.get(text) ?? []),
    });
  const each = texts.map((text) => rules.get(text) ?? DEFAULT_VERSION);
  const usual = mostCommon(each) ?? value;
  return {
    usual,
    own: new Map(servers.flatMap(({ name }, i) => (each[i] === usual ? [] : [[name, each[i] ?? usual]]))),
  };
}

/**
 * Returns the version to simulate for the sentinels, or undefined if none has reported one. If they differ,
 * all get the one that may refuse a forced failover (Q7).
 */
export function sentinelVersionOf({ sentinelReleases = [] }: Topology): Version | undefined {
  const told = sentinelReleases
    .flatMap((text) => parseRelease(text) ?? [])
    .map((one) => nearestBeside(one, []));
  return told.find((version) => traitsOf({ version }).failoverMarksDown) ?? told[0];
}

export function knownSentinelVersionsIn({
  sentinelReleases = [],
  sentinels,
}: Topology): KnownSentinelVersions {
  if (sentinelReleases.length === 0) return 'none';
  return sentinelReleases.length < sentinels.filter(({ isDown }) => !isDown).length ? 'some' : 'all';
}

/**
 * Whether the assumed version could change the verdict. The versions' rules differ only while slots are being
 * moved, and each alternative costs another model.
 */
const mayVersionDecide = (servers: ModelMembers['servers']): boolean =>
  servers.some(({ migrating, importing }) => migrating.length + importing.length > 0);

/** Whether a cluster mixes versions that cannot be simulated together, such as Redis 8 and Valkey (U3). */
export const isUnsupportedMix = ({ usual, own }: ModelVersions, { deployment }: ModelMembers): boolean =>
  deployment === 'cluster' && !canShareCluster([usual, ...own.values()]);
