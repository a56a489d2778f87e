// Finds the users and free-text settings among the words of a command, of a shell's command, or of a line of redis.conf.
// Boundary: namelessWords.ts replaces them. Passwords are found in passwords/.
import { isPlainDirective } from '../../engine/index.ts';
import { isPasswordDirective } from './passwords/commands.ts';

/** Matches the options and directives whose value is a user. */
export const USER_DIRECTIVE =
  /^(?:--user|--cluster-from-user|(?:--)?(?:master|primary|auth-|sentinel-)user)$/;

/** Whether the word at that place is the user after AUTH, which has one only before a password. */
function isLogin(lower: readonly string[], at: number): boolean {
  const isCommand = at === 1 || lower.some((each) => /(?:redis|valkey)-cli$|^(?:echo|hello)$/.test(each));
  return at + 1 < lower.length && (lower[at - 1] === 'auth2' || (lower[at - 1] === 'auth' && isCommand));
}

/** Whether the word at that place is the user of ACL SETUSER, or of a `user` line. */
const isAclUser = (lower: readonly string[], at: number): boolean =>
  (at === 1 && lower[0] === 'user') || (lower[at - 1] === 'setuser' && lower[at - 2] === 'acl');

function isFreeTextSetting(lower: readonly string[], at: number, word: string): boolean {
  const name = lower[at - 1] ?? '';
  const set = lower.findIndex((each, place) => each === 'set' && lower[place - 1] === 'config');
  const isValue = set >= 0 && at > set && (at - set) % 2 === 0;
  return isValue && !/port$|-ip$/.test(name) && !isPasswordDirective(name) && !isPlainDirective(name, word);
}

/**
 * Whether the word at that place is a user, the name of a monitored master before its login, or the value of a
 * free-text setting. `lower` has all words of the command in lower case.
 */
export function isPrivateWord(lower: readonly string[], at: number, word: string): boolean {
  if (/^(?:default|mymaster)$/.test(word)) return false;
  // In sentinel.conf, the master's name comes between the directive and its value.
  const isSentinelLine =
    (lower[at - 2] === 'sentinel' && lower[at - 1] === 'auth-pass') ||
    (lower[at - 3] === 'sentinel' && lower[at - 2] === 'auth-user');
  return (
    isSentinelLine ||
    USER_DIRECTIVE.test(lower[at - 1] ?? '') ||
    isLogin(lower, at) ||
    isAclUser(lower, at) ||
    isFreeTextSetting(lower, at, word)
  );
}
