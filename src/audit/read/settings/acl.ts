// Evaluates the rules of an ACL user: which of them are safe to keep, and which commands they allow.
// Source: acl.c and COMMAND INFO of Redis 7.0.15. Boundary: it covers only the commands that replication and
// failover need, and no key patterns.

export const HELLO_CHANNEL = '__sentinel__:hello';

const adminCategories = ['admin', 'slow', 'dangerous'];
const categoriesByCommand: Readonly<Record<string, readonly string[]>> = {
  slaveof: adminCategories,
  replicaof: adminCategories,
  'config|rewrite': adminCategories,
  'config|set': adminCategories,
  'client|kill': [...adminCategories, 'connection'],
  multi: ['fast', 'transaction'],
  exec: ['slow', 'transaction'],
  info: ['slow', 'dangerous'],
  ping: ['fast', 'connection'],
  publish: ['pubsub', 'fast'],
  subscribe: ['pubsub', 'slow'],
  psync: adminCategories,
  sync: adminCategories,
  replconf: adminCategories,
  'cluster|slots': ['slow'],
  'cluster|failover': adminCategories,
};

/**
 * Returns the names that cover this command after `+` or `-` in a rule: itself, its parent command and its
 * categories.
 */
const ruleNamesOf = (command: string): readonly string[] => [
  command,
  command.split('|', 1)[0] ?? '',
  ...['all', ...(categoriesByCommand[command] ?? [])].map((category) => `@${category}`),
];
const knownRuleNames: ReadonlySet<string> = new Set(Object.keys(categoriesByCommand).flatMap(ruleNamesOf));
const synonyms: ReadonlyMap<string, string> = new Map([
  ['allcommands', '+@all'],
  ['nocommands', '-@all'],
  ['allchannels', '&*'],
]);

/**
 * Returns the ACL rules that matter for a failover, in a normal form. Any other word is dropped, since it may
 * be a password, or the name of a key or channel.
 */
export function nonSecretAclRules(rules: string): readonly string[] {
  return rules.split(' ').flatMap((word) => {
    const rule = synonyms.get(word.toLowerCase()) ?? word.toLowerCase();
    if (/^(?:on|off|reset|resetchannels|&\*)$/.test(rule)) return rule;
    if (/^[+-]/.test(rule)) return knownRuleNames.has(rule.slice(1)) ? rule : [];
    const [start = '', rest] = word.slice(1).split('*');
    const isHello = rest === undefined ? start === HELLO_CHANNEL : HELLO_CHANNEL.startsWith(start);
    return word.startsWith('&') && isHello ? `&${HELLO_CHANNEL}` : [];
  });
}

const lastRuleAbout = (rules: readonly string[], isAbout: (rule: string) => boolean): string =>
  rules.findLast((rule) => rule === 'reset' || isAbout(rule)) ?? '';

export const isAclUserEnabled = (rules: readonly string[]): boolean =>
  lastRuleAbout(rules, (rule) => rule === 'on' || rule === 'off') === 'on';

/**
 * Whether a user with these rules may run a command, or use the sentinels' hello channel if `command` is
 * that. Without a rule about channels, all are allowed, as before Redis 7.
 */
export function aclAllows(rules: readonly string[], command: string): boolean {
  if (!isAclUserEnabled(rules)) return false;
  if (command === HELLO_CHANNEL)
    return lastRuleAbout(rules, (rule) => /^&|channels$/.test(rule)) !== 'resetchannels';
  return lastRuleAbout(rules, (rule) => ruleNamesOf(command).includes(rule.slice(1))).startsWith('+');
}
