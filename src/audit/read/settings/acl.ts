// Evaluates the rules of an ACL user: which of them are safe to keep, and which commands they allow.
// Source: acl.c and COMMAND INFO of Redis 7.0.15. Boundary: it covers only the commands that replication and
// failover need, and no key patterns.

export const HELLO_CHANNEL = '__sentinel__:hello';

const admin = ['admin', 'slow', 'dangerous'];
const categories: Readonly<Record<string, readonly string[]>> = {
  slaveof: admin,
  replicaof: admin,
  'config|rewrite': admin,
  'config|set': admin,
  'client|kill': [...admin, 'connection'],
  multi: ['fast', 'transaction'],
  exec: ['slow', 'transaction'],
  info: ['slow', 'dangerous'],
  ping: ['fast', 'connection'],
  publish: ['pubsub', 'fast'],
  subscribe: ['pubsub', 'slow'],
  psync: admin,
  sync: admin,
  replconf: admin,
  'cluster|slots': ['slow'],
  'cluster|failover': admin,
};

/**
 * Returns the names that cover this command after `+` or `-` in a rule: itself, its parent command and its
 * categories.
 */
const namesOf = (command: string): readonly string[] => [
  command,
  command.split('|', 1)[0] ?? '',
  ...['all', ...(categories[command] ?? [])].map((category) => `@${category}`),
];
const known: ReadonlySet<string> = new Set(Object.keys(categories).flatMap(namesOf));
const synonyms: ReadonlyMap<string, string> = new Map([
  ['allcommands', '+@all'],
  ['nocommands', '-@all'],
  ['allchannels', '&*'],
]);

/**
 * Returns the ACL rules that matter for a failover, in a normal form. Any other word is dropped, since it may
 * be a password, or the name of a key or channel.
 */
export function publicRules(rules: string): readonly string[] {
  return rules.split(' ').flatMap((word) => {
    const rule = synonyms.get(word.toLowerCase()) ?? word.toLowerCase();
    if (/^(?:on|off|reset|resetchannels|&\*)$/.test(rule)) return rule;
    if (/^[+-]/.test(rule)) return known.has(rule.slice(1)) ? rule : [];
    const [start = '', rest] = word.slice(1).split('*');
    const isHello = rest === undefined ? start === HELLO_CHANNEL : HELLO_CHANNEL.startsWith(start);
    return word.startsWith('&') && isHello ? `&${HELLO_CHANNEL}` : [];
  });
}

const lastOf = (rules: readonly string[], isAbout: (rule: string) => boolean): string =>
  rules.findLast((rule) => rule === 'reset' || isAbout(rule)) ?? '';

export const isEnabled = (rules: readonly string[]): boolean =>
  lastOf(rules, (rule) => rule === 'on' || rule === 'off') === 'on';

/**
 * Whether a user with these rules may run a command, or use the sentinels' hello channel if `command` is
 * that. Without a rule about channels, all are allowed, as before Redis 7.
 */
export function allows(rules: readonly string[], command: string): boolean {
  if (!isEnabled(rules)) return false;
  if (command === HELLO_CHANNEL)
    return lastOf(rules, (rule) => /^&|channels$/.test(rule)) !== 'resetchannels';
  return lastOf(rules, (rule) => namesOf(command).includes(rule.slice(1))).startsWith('+');
}
