// Finds commands that replication or a failover needs, and that rename-command or an ACL blocks.
// Source: sentinelSendSlaveOf and syncWithMaster of Redis 7.0.15. Boundary: a symptom never contains a
// command's new name, which may be a secret.
import { allows, HELLO_CHANNEL, isEnabled } from './acl';
import type { Configured } from './ownSettings';
import type { Directive } from '../sighting';
import type { Symptom } from '../symptomTypes';
import type { Topology } from '../topology';

/**
 * The commands with which a sentinel promotes a replica. It sends them in one MULTI, so one that is refused
 * aborts all. Without MULTI they run one by one.
 */
const promotion = ['slaveof', 'config|rewrite', 'client|kill', 'exec'];
const watching = ['ping', 'info', 'publish', 'subscribe', HELLO_CHANNEL];
const copying = ['psync', 'replconf'];

/**
 * How certain it is that a command is blocked: `sure` by the text, `likely` unless a missing file makes up
 * for it, or `possible` only under an unusual setup.
 */
type Certainty = 'sure' | 'likely' | 'possible';

interface Block {
  readonly certainty: Certainty;
  readonly sign: string;
}

export interface Access extends Configured {
  /** The commands that the server has rejected as unknown, in lower case. */
  readonly unknown: readonly string[];
}

type Files = readonly (readonly Directive[])[];

const linesOf = (value = ''): readonly (readonly string[])[] =>
  value.split('\n').flatMap((line) => (line === '' ? [] : [line.split(' ')]));

/**
 * Returns how rename-command blocks a command on this server, or null. `files` are the sentinels' files,
 * which may give them the new name. It is null if the sender is not a sentinel, and so cannot learn that
 * name.
 */
function byName({ settings, unknown }: Access, command: string, files: Files | null): Block | null {
  const [name = ''] = command.split('|');
  const isAbout = ([first]: readonly string[]): boolean => first?.toLowerCase() === name;
  const renamed = linesOf(settings['rename-command']).find(isAbout);
  if (!renamed && !unknown.includes(name)) return null;
  const sign = `${renamed ? 'rename-command' : 'ERR unknown command'} ${name.toUpperCase()}`;
  const told = (files ?? []).map(
    (file) => file.find((one) => one.name === 'rename-command' && isAbout(one.args))?.args[1],
  );
  const fits = (to?: string): boolean =>
    to !== undefined && (!renamed || to.toLowerCase() === renamed[1]?.toLowerCase());
  if (told.length > 0 && told.every(fits)) return renamed ? null : { certainty: 'possible', sign };
  const isSure = told.length > 0 ? told.every((to) => to === undefined) : !files || renamed?.[1] === '';
  return { certainty: isSure ? 'sure' : 'likely', sign };
}

/**
 * Returns how the server's ACL blocks a command for this login, or null. User names are hidden, so any user
 * except `default` may be the one that logs in.
 */
function byUser({ settings }: Access, command: string, login: 'default' | 'other' | 'unknown'): Block | null {
  const users = linesOf(settings['user']);
  const usual = users.find(([name]) => name === 'default');
  const others = users.filter((rules) => rules !== usual && isEnabled(rules));
  const sign = `user -${command === HELLO_CHANNEL ? `&${command}` : command}`;
  const isUsualBlocked = usual !== undefined && !allows(usual, command);
  if (login === 'default') return isUsualBlocked ? { certainty: 'sure', sign } : null;
  if (login === 'unknown' && !isUsualBlocked) return null;
  if (others.some((rules) => allows(rules, command)))
    return login === 'unknown' && usual && isEnabled(usual) ? { certainty: 'possible', sign } : null;
  if (others.length > 0) return { certainty: 'sure', sign };
  if (!isUsualBlocked) return null;
  return { certainty: login === 'other' || settings['aclfile'] ? 'likely' : 'sure', sign };
}

function loginOf(files: Files): 'default' | 'other' | 'unknown' {
  const named = files.map((file) =>
    file.some(({ name, args }) => name === 'auth-user' && args[0] !== 'default'),
  );
  return new Set(named).size !== 1 ? 'unknown' : named[0] ? 'other' : 'default';
}

const forSentinels = (one: Access, commands: readonly string[], files: Files): readonly Block[] =>
  commands.flatMap((command) => byName(one, command, files) ?? byUser(one, command, loginOf(files)) ?? []);

function againstPromotion(one: Access, files: Files): readonly Block[] {
  const hasMulti = forSentinels(one, ['multi'], files).length === 0;
  return forSentinels(one, hasMulti ? promotion : ['slaveof'], files);
}

/**
 * Whether this server is a replica that certainly refuses the commands with which sentinels would promote it.
 */
export const isUnpromotable = (one: Access, files: Files): boolean =>
  one.server.role === 'replica' && againstPromotion(one, files).some(({ certainty }) => certainty === 'sure');

export function blockedCommands(
  deployment: Topology['deployment'],
  all: readonly Access[],
  files: Files,
): readonly Symptom[] {
  const hasMasterUser = all.some(({ settings }) => settings['masteruser']);
  const isUsualLogin = all.every(({ settings }) => settings['masteruser'] === '');
  const isSilent = ({ server, hasFile }: Access): boolean => server.role === 'replica' && !hasFile;
  return all.flatMap((one) => {
    const blocked = (commands: readonly string[], login: 'default' | 'other' | 'unknown' = 'unknown') =>
      commands.flatMap((command) => byName(one, command, null) ?? byUser(one, command, login) ?? []);
    const as = (kind: Symptom['kind'], blocks: readonly Block[]): readonly Symptom[] =>
      blocks.map(({ certainty, sign }) => ({
        kind: certainty === 'possible' && kind === 'blockedCommand' ? 'riskySetting' : kind,
        line: one.line,
        sign,
        name: one.server.name,
      }));
    // A master needs no promotion now, but replicas whose file is not shown probably have the same settings.
    const mayDecide =
      one.server.role === 'replica' ? one.settings['replica-priority'] !== '0' : all.some(isSilent);
    const login = hasMasterUser ? 'other' : isUsualLogin ? 'default' : 'unknown';
    return [
      ...(deployment === 'sentinel'
        ? [
            ...as(mayDecide ? 'blockedCommand' : 'riskySetting', againstPromotion(one, files)),
            ...as('blockedCommand', forSentinels(one, watching, files)),
            ...as('riskySetting', forSentinels(one, ['multi'], files)),
          ]
        : []),
      ...as('blockedCommand', all.length > 1 ? blocked(copying, login) : []),
      ...as('blockedCommand', deployment === 'cluster' ? blocked(['cluster|slots']) : []),
      ...as(
        'blockedFix',
        blocked(['config|set', 'info', ...(deployment === 'cluster' ? ['cluster|failover'] : [])]),
      ),
    ];
  });
}
