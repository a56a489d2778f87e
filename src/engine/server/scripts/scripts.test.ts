// Scripts on one server. The scenarios `script-…` in e2e/redis/recordings compare far more with a real one.
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { dialogue } from '../testdata/dialogue';
import { sha1 } from './sha1';

test('[J1] a script is named by its SHA-1', () => {
  for (let length = 0; length < 200; length++) {
    const text = String.fromCharCode(...Array.from({ length }, (_, i) => (i * 37 + length) % 256));
    expect(sha1(text)).toBe(createHash('sha1').update(text, 'latin1').digest('hex'));
  }
});

test('[J2] [J3] [J4] [J5] keys, numbers, refusals and flags', () => {
  dialogue().reads([
    [`EVAL "return {KEYS[1], redis.call('echo', 0.1), 2.9}" 1 k`, '["k", "0.10000000000000001", 2]'],
    [`EVAL "return redis.pcall('multi')" 0`, 'ERR This Redis command is not allowed from script'],
    ['EVAL_RO "#!lua\\nreturn 1" 0', 'ERR Can not execute a script with write flag using *_ro command.'],
  ]);
});

test('[J6] [J7] the writes of a script that meets a limit stay, and reach the replicas as one transaction', () => {
  const server = dialogue({ replicas: 1 });
  const script = `redis.call('set', 'a', 1) redis.call('incr', 'a') pcall(function() while true do end end)`;
  expect(server.tells(`EVAL "${script}" 0`)).toEqual(['MULTI', 'set a 1', 'incr a', 'EXEC']);
  expect(server.say(`EVAL "${script}" 0`)).toMatch(/^ERR script exceeded the limit of \d+ steps script: /);
});
