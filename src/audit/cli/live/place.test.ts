// Reading the address of a server. Nothing connects here.
import { expect, test } from 'vitest';
import { argumentsOf } from '../../../node/cli/command.ts';
import { commands } from '../../../node/cli/commands.ts';
import { readOptions } from '../../../node/cli/study/options.ts';
import { placeIn } from './place.ts';

test.each([
  ['redis://u:secret@10.0.0.1:99999', []],
  ['redis://u:secret@ten dot one', []],
  ['redis://u:sec%ret@10.0.0.1', []],
  ['redis://u:secret@10.0.0.1', ['--cacert', 'ca.pem']],
  ['reddis://u:secret@10.0.0.1', []],
  ['rediss://u:secret@10.0.0.1', ['--key', 'key.pem']],
  ['redis://u:secret@10.0.0.1', ['--pass=secret', '--pass=secret']],
  ['redis://u:secret@10.0.0.1', ['redis://u:secret@10.0.0.2']],
  ['redis://u:secret@10.0.0.1', ['--password=secret']],
])('no message about %s %j has the password', (url, words) => {
  const place = (): unknown =>
    placeIn(url, readOptions(argumentsOf(commands.study, ['--from', url, ...words])).args);
  expect(place).toThrow(/^(?!.*(?:secret|sec%ret)).+$/s);
});

test('a place without a colon in front of @ has the password there, as redis-cli reads it', () => {
  const url = 'valkeys://secret@[::1]/cache';
  expect(placeIn(url, readOptions(argumentsOf(commands.study, ['--from', url, '--insecure'])).args)).toEqual({
    host: '::1',
    port: 6379,
    user: null,
    password: 'secret',
    tls: { insecure: true },
    master: 'cache',
  });
});
