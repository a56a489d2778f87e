// The names of the shell's programs. Boundary: no code of theirs, since the page reads pasted text with these.
import { baseName } from '../../machine/files';

const names = [
  'redis-cli',
  'redis-server',
  'redis-sentinel',
  'valkey-cli',
  'valkey-server',
  'valkey-sentinel',
  'cd',
  'pwd',
  'ls',
  'mkdir',
  'touch',
  'rm',
  'cp',
  'mv',
  'vi',
  'vim',
  'nano',
  'echo',
  'seq',
  'cat',
  'grep',
  'egrep',
  'head',
  'tail',
  'wc',
  'sed',
  'awk',
  'ps',
  'kill',
  'pkill',
  'pgrep',
  'killall',
  'pidof',
  'sleep',
  'xargs',
  'sh',
  'bash',
  'source',
  '.',
  'exit',
  'set',
  'export',
  'help',
  'clear',
  'true',
  ':',
  'false',
] as const;

export type ProgramName = (typeof names)[number];

export const isProgramName = (word: string): word is ProgramName =>
  (names as readonly string[]).includes(word);

/** The lab has one user, and its servers outlive their window, so these change nothing. */
export const isPrefix = (word: string): boolean => word === 'sudo' || word === 'nohup';

/** `exit` and `set` are redis-cli's words, too. */
export const isProgram = (word: string): boolean =>
  isPrefix(word) ||
  word.startsWith('./') ||
  (word !== 'exit' && word !== 'set' && isProgramName(baseName(word)));

/** Steps of a tutorial that the lab does not need. */
export const INSTALLS =
  /^(?:apt|apt-get|add-apt-repository|yum|dnf|apk|brew|snap|make|configure|tar|gem|gcc)$/;
export const ADMINISTERS =
  /^(?:chmod|chown|chgrp|useradd|adduser|groupadd|ufw|firewall-cmd|setenforce|sysctl|ulimit)$/;
