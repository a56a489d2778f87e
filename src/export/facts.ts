// The parts of a report that follow from a world, its findings and its losses. Boundary: the words come from src/i18n.
import { configFields } from '../engine/config';
import type { Config } from '../engine/config';
import type { FindingText, FindingTexts } from '../i18n/findings';
import type { YoursTexts } from '../i18n/yours';
import { endOf } from '../analysis/study/effect';
import type { Effect } from '../analysis/study/effect';
import type { Loss } from '../analysis/study/planLosses';
import type { Finding } from '../analysis/topology/findings';
import { commonOf, isDecided, sentinelsOf, serversOf } from './places';
import type { Directives, Place } from './places';
import type { ReportData, ReportFinding, ReportLoss, ReportServer } from './report';

export const findingFacts = (
  { severity, mend }: Finding,
  text: FindingText,
  { where }: Pick<FindingTexts, 'where'>,
): ReportFinding => ({
  ...text,
  severity,
  commands: mend.map((step) => `${where(step)}  ${step.argv.join(' ')}`),
});

export const lossFacts = (loss: Loss, effect: Effect, texts: YoursTexts): ReportLoss => ({
  end: endOf(effect),
  what: texts.loss(loss),
  happens: texts.effect(effect, loss),
  basis: effect.summary ? texts.byRuns(effect.summary.runs) : texts.because(effect, loss),
});

/** With the addresses of the simulation, which are the real ones where the world is like a real deployment. */
export const worldFacts = (config: Config): Pick<ReportData, 'servers' | 'settings'> => ({
  servers: [...mastersAndCopies(config), ...watchers(config)],
  settings: [...settingsOf(config), ...watchSettings(config)],
});

const rangeText = ([first, last]: readonly [number, number]): string =>
  first === last ? `${first}` : `${first}–${last}`;

const placeText = (ip: string, port: number): string =>
  ip.includes(':') ? `[${ip}]:${port}` : `${ip}:${port}`;

const mastersAndCopies = (config: Config): readonly ReportServer[] =>
  serversOf(config).map(({ name, master, slots }, index) => ({
    name,
    zone: zoneOf(config, name, index),
    role: master === null ? 'master' : 'replica',
    master: master ?? '',
    address: addressOf(config, name, config.port + index),
    slots: slots.map(rangeText).join(', '),
  }));

const watchers = (config: Config): readonly ReportServer[] =>
  sentinelsOf(config).map(({ name, port }, index) => ({
    name,
    zone: zoneOf(config, name, index),
    role: 'sentinel',
    master: '',
    address: addressOf(config, name, port),
    slots: '',
  }));

function addressOf({ servers, ip }: Config, name: string, port: number): string {
  const listed = servers.find((server) => server.name === name);
  return listed ? placeText(listed.ip, listed.port) : placeText(ip, port);
}

/** SPEC N10. Dealt in turn, the replicas of a master from the zone behind its own on. */
function zoneOf({ servers, zones, masters, replicas }: Config, name: string, index: number): string {
  if (servers.length > 0 || zones === 0) return servers.find((server) => server.name === name)?.zone ?? '';
  const isReplica = name.startsWith('n') && index >= masters && index < masters * (1 + replicas);
  const copy = index - masters;
  const place = isReplica ? Math.floor(copy / replicas) + 1 + (copy % replicas) : index;
  return `z${(place % zones) + 1}`;
}

const secret = /^(?:requirepass|masterauth|masteruser)$/i;
/** Redis's own default, which a world of the simulation does not have. */
const usual: Directives = { 'cluster-node-timeout': '15000' };

/** First what all servers have, then what only some have. */
function settingsOf(config: Config): ReportData['settings'] {
  const servers = serversOf(config);
  const common = commonOf(servers);
  const linesOf = (directives: Directives) =>
    Object.entries(directives).filter(
      ([name, value]) => !isDecided(name) && !secret.test(name) && usual[name] !== value,
    );
  const own = ({ name, directives }: Place) =>
    linesOf(directives)
      .filter(([directive]) => !(directive in common))
      .map(([directive, value]) => [`${name}: ${directive}`, value] as const);
  return [...linesOf(common), ...servers.flatMap(own)];
}

/** There is no default for a quorum. */
const watchSettings = (config: Config): ReportData['settings'] =>
  config.deployment === 'sentinel'
    ? (['quorum', 'down-after-milliseconds', 'failover-timeout', 'parallel-syncs'] as const)
        .filter((name) => name === 'quorum' || config[name] !== configFields[name].preset)
        .map((name) => [name, String(config[name])])
    : [];
