// Finds the passwords and users among the words of a command, of a shell's command, or of a line of redis.conf.
// Boundary: namelessWords.ts replaces them.
import { isPlainDirective } from '../../engine';

/** Matches the options and directives whose value is a password or a user. */
const BEFORE_SECRET =
  /^(?:-a|--(?:pass|user)|--cluster-from-(?:user|pass)|(?:--)?(?:requirepass|(?:master|primary)(?:auth|user)|(?:auth|sentinel|tls(?:-client)?-key-file)-(?:pass|user)))$/;

/** Whether the word at that place is a user or a password after AUTH. */
function isLogin(lower: readonly string[], at: number): boolean {
  const auth = lower.slice(0, at).findLastIndex((each) => each === 'auth' || each === 'auth2');
  const takesLogin =
    auth === 0 || lower.some((each) => /(?:redis|valkey)-cli$|^(?:echo|hello|migrate)$/.test(each));
  return (
    auth >= 0 &&
    takesLogin &&
    (at === auth + 1 || (at === auth + 2 && !/^(?:keys|setname)$/.test(lower[at] ?? '')))
  );
}

/** Whether the word at that place is the user or a password of ACL SETUSER, or of a `user` line. */
function isInAclRule(lower: readonly string[], at: number): boolean {
  const start = lower.findIndex((each, place) =>
    place === 0 ? each === 'user' : each === 'setuser' && lower[place - 1] === 'acl',
  );
  return start >= 0 && at > start && (at === start + 1 || /^[<>#!]./.test(lower[at] ?? ''));
}

function isFreeTextSetting(lower: readonly string[], at: number, word: string): boolean {
  const name = lower[at - 1] ?? '';
  const set = lower.findIndex((each, place) => each === 'set' && lower[place - 1] === 'config');
  return (
    set >= 0 && at > set && (at - set) % 2 === 0 && !/port$|-ip$/.test(name) && !isPlainDirective(name, word)
  );
}

/**
 * Whether the word at that place is a password, a user or the value of a free-text setting. `lower` has all
 * words of the command in lower case.
 */
export function isSecret(lower: readonly string[], at: number, word: string): boolean {
  if (word === 'default') return false;
  // In sentinel.conf, the master's name comes between the directive and its value.
  const isSentinelLine = lower[at - 3] === 'sentinel' && /^auth-(?:pass|user)$/.test(lower[at - 2] ?? '');
  return (
    isSentinelLine ||
    BEFORE_SECRET.test(lower[at - 1] ?? '') ||
    isLogin(lower, at) ||
    isInAclRule(lower, at) ||
    isFreeTextSetting(lower, at, word)
  );
}
