// The line that runs a saved script has the options of the audit's own login.
import { expect, test } from 'vitest';
import { argumentsOf } from '../../node/cli/command.ts';
import { commands } from '../../node/cli/commands.ts';
import { howToApply } from './apply.ts';

const lines = (...words: readonly string[]): string =>
  howToApply('my fix.sh', { steps: [] }, argumentsOf(commands.audit, words)).join('\n');

test('a file needs no options', () => {
  expect(lines('nodes.txt')).toBe(`To apply it: sh 'my fix.sh'`);
});

test('TLS and the user are passed on, and the password is only named', () => {
  expect(lines('rediss://ops:secret@cache.example', '--cacert', 'LICENSE')).toBe(
    `To apply it: CLI_OPTIONS='--tls --cacert LICENSE --user ops' sh 'my fix.sh'\nExport the password of the servers as REDISCLI_AUTH first.`,
  );
});
