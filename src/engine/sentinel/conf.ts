// sentinel.conf: what a sentinel keeps over a restart, as text. Written when the server writes it, read at boot.
// Source: SPEC Q11, Q17; rewriteConfigSentinelOption, sentinelFlushConfig. Boundary: says nothing to anybody.
import type { Address } from '../kernel/process.ts';
import { defaultParameters } from '../server/config/parameters.ts';
import { unsimulatedValue } from '../server/config/unsimulated.ts';
import { represent } from '../server/quoting.ts';
import { announced, samePlace } from './addresses.ts';
import { currentAddress } from './currentMaster.ts';
import { addressText } from './events.ts';
import { int } from './numbers.ts';
import { rewritten } from './rewrite.ts';
import type { Setting } from './rewrite.ts';
import type { ConfFile, HostAddress, Master, SentinelProcess, SentinelState } from './state.ts';
import type { Turn } from './turn.ts';
import { traitsOf } from '../versions/index.ts';
import type { Traits } from '../versions/index.ts';

/** Q17. Rewrites sentinel.conf with the whole present state, whatever has changed. */
export function flushConf({ sentinel, server }: SentinelProcess): void {
  const traits = traitsOf(server);
  const { file, loglevel } = sentinel;
  const level = { option: 'loglevel', line: `loglevel ${loglevel}`, isUsual: loglevel === 'notice' };
  const settings = [
    ...ofServer(file, traits),
    ...(traits.severalSentinelOptions ? [level] : []),
    ...ofSentinel(sentinel, traits),
  ];
  sentinel.file = { ...file, text: rewritten(file.text, settings) };
}

const hasControlCharacter = (text: string): boolean => /[^ -~\x80-\xff]/.test(text);

/** Q20. Whether this version refuses a text for sentinel.conf because it has a control character. */
export const isRefusedText = ({ process }: Turn, text: string): boolean =>
  traitsOf(process.server).guardsSentinelConf && hasControlCharacter(text);

/** Q17, Q20. Returns a word as it is written in the file, in quotes if needed. */
const wordOf = (text: string, { guardsSentinelConf }: Traits): string =>
  guardsSentinelConf && /[^!-~]|["'\\]/.test(text) ? represent(text) : text;

/**
 * Returns the server's own lines in sentinel.conf: what differs from a server's defaults, or is always
 * written.
 */
const ofServer = ({ dir = unsimulatedValue('dir') }: ConfFile, traits: Traits): readonly Setting[] =>
  [
    'protected-mode no',
    `dir "${dir}"`,
    `latency-tracking-info-percentiles ${defaultParameters['latency-tracking-info-percentiles']}`,
    `user default on nopass ${traits.defaultUserRules}`,
  ].map((line) => ({ option: line.slice(0, line.indexOf(' ')), line }));

const setting = (word: string, value: string | null, isUsual = false): Setting => {
  const option = `sentinel ${word}`;
  return value === null ? { option } : { option, line: `${option} ${value}`, isUsual };
};

function ofSentinel(sentinel: SentinelState, traits: Traits): Setting[] {
  const { myId, currentEpoch, masters, announceIp, announcePort, user, pass } = sentinel;
  const flag = (word: string, on: boolean): Setting => setting(word, on ? 'yes' : 'no', !on);
  return [
    setting('myid', myId),
    setting('deny-scripts-reconfig', 'yes', true),
    flag('resolve-hostnames', sentinel.resolveHostnames),
    flag('announce-hostnames', sentinel.announceHostnames),
    ...[...masters.values()].flatMap((master) => ofMaster(sentinel, master, traits)),
    setting('current-epoch', String(currentEpoch)),
    setting('announce-ip', announceIp === null ? null : represent(announceIp)),
    setting('announce-port', announcePort === 0 ? null : String(announcePort)),
    setting('sentinel-user', wordOf(user, traits) || null),
    setting('sentinel-pass', wordOf(pass, traits) || null),
    ...aboutMasters.map((word) => setting(word, null)),
  ];
}

/** The options of a group in sentinel.conf. The lines of groups that no longer exist are removed, too. */
const aboutMasters: readonly string[] =
  `monitor down-after-milliseconds failover-timeout parallel-syncs notification-script client-reconfig-script auth-pass auth-user
  master-reboot-down-after-period primary-reboot-down-after-period
  config-epoch leader-epoch known-replica known-sentinel rename-command`.split(/\s+/);

/** Q17. Returns the lines of one group in sentinel.conf. */
function ofMaster(sentinel: SentinelState, master: Master, traits: Traits): Setting[] {
  const { defaultDownAfter, defaultFailoverTimeout } = sentinel.periods;
  const { name, quorum, downAfter, failoverTimeout, parallelSyncs, authPass, authUser } = master;
  const address = currentAddress(master);
  const place = (each: HostAddress): string => addressText(announced(sentinel, each));
  const about = (word: string, value: string | number | bigint): Setting =>
    setting(word, `${wordOf(name, traits)} ${value}`);
  const unless = (
    usual: string | number | bigint,
    word: string,
    value: string | number | bigint,
  ): Setting[] => (value === usual ? [] : [about(word, value)]);
  return [
    about('monitor', `${place(address)} ${int(quorum)}`),
    ...unless(defaultDownAfter, 'down-after-milliseconds', downAfter),
    ...unless(defaultFailoverTimeout, 'failover-timeout', failoverTimeout),
    ...unless(1, 'parallel-syncs', parallelSyncs),
    ...unless('', 'auth-pass', wordOf(authPass, traits)),
    ...unless('', 'auth-user', wordOf(authUser, traits)),
    ...unless(0, traits.rebootOption, master.rebootDownAfter),
    about('config-epoch', master.configEpoch),
    about('leader-epoch', master.leaderEpoch),
    ...[...master.replicas.values()].map(({ address: own }) =>
      // During a failover the promoted replica is written as the master, and the old master as a replica.
      about('known-replica', place(samePlace(own, address) ? master.address : own)),
    ),
    ...[...master.sentinels.values()].map(({ address: own, runId }) =>
      about('known-sentinel', `${place(own)} ${runId}`),
    ),
    ...[...master.renamed.values()].map((names) =>
      about('rename-command', names.map((each) => wordOf(each, traits)).join(' ')),
    ),
  ];
}

/** N19. Changes the port in a sentinel's file, as a person who moves it would. */
export function setPort(sentinel: SentinelState, port: number): void {
  const text = sentinel.file.text.replace(/^port \d+$/m, `port ${port}`);
  if (text !== sentinel.file.text) sentinel.file = { ...sentinel.file, text };
}

export interface FirstConf {
  readonly port: number;
  readonly master: Address;
  readonly quorum: number;
  readonly downAfter: number;
  readonly failoverTimeout: number;
  readonly parallelSyncs: number;
  readonly authPass: string;
}

export const GROUP = 'mymaster';

/** The sentinel.conf that a person writes before the first start. */
export function firstConf(given: FirstConf): ConfFile {
  const { port, master, quorum, downAfter, failoverTimeout, parallelSyncs, authPass } = given;
  const lines = [
    `port ${port}`,
    `sentinel monitor ${GROUP} ${master.ip} ${master.port} ${quorum}`,
    `sentinel down-after-milliseconds ${GROUP} ${downAfter}`,
    `sentinel failover-timeout ${GROUP} ${failoverTimeout}`,
    `sentinel parallel-syncs ${GROUP} ${parallelSyncs}`,
    ...(authPass === '' ? [] : [`sentinel auth-pass ${GROUP} ${authPass}`]),
    '',
  ];
  return { immutable: true, text: lines.join('\n') };
}
