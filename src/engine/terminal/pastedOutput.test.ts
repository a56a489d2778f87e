import fc from 'fast-check';
import { expect, test } from 'vitest';
import { withoutOutput } from './pastedOutput';

/** Lines that begin with ! are skipped. */
test.each([
  '$ redis-cli -c -p 7000\nredis 127.0.0.1:7000> set foo bar\n!-> Redirected to slot [12182]\n!OK\nredis> get foo\n!"bar"',
  '$ redis-cli \\\n  ping\n!PONG\n$\u00A0ls\n!a b\n',
  '$ cat > f <<END\nport 1\n$ x\n\nEND\n!done',
  '$ cat <<END\n> a\n> END\n!a',
  '$ for i in 1 2\ndo\n echo $i\ndone\n!1\n!2',
  "redis> set a it's\n!Invalid argument(s)",
  'redis-cli\nredis> ping\n!PONG',
  'cat > f <<END\n$ x\nEND\nls',
  'ls\npwd\n',
  '$ mkdir a\ncd a\nPORT=7000\nchmod +x f\nsudo ../redis-server f &\n./f\nls -l\n!total 0\npwd',
  '$\tredis-cli set a b\n!OK\nredis-cli --cluster check n1\n!>>> Performing Cluster Check\n!M: 3f 127.0.0.1:7000',
  '$ redis-cli client list\n!id=3 addr=127.0.0.1:1\n!(nil)\n!# Replication\n!cat: f: No such file\n!true',
  '$ redis-cli -v\n!redis-cli 7.0.15\n!which redis-server\n!/usr/bin/redis-server\nredis-server',
  '$ ls -aR\n!.:\n!.  ..  a\n!redis-cli  redis-server\n!./7000:\ncd 7000',
  '$ cat stop.sh\n!pkill redis\n!rm -r 7000\n$ cat redis.conf\n!port 7000\nredis-server redis.conf',
  '$ cd\nwhile true; do\n  rm f\ndone\nif a\nthen\n  rm f\nfi\nf() {\n  rm f\n}\n!OK',
  '$ cd\ndocker run redis \\\n  redis-server\ntee f <<END\nrm f\nEND\n!rm: done',
  '$ redis-cli get a\n!yes\n!test passed\nyes yes | redis-cli --cluster fix n1',
])('[T13] %j', (block) => {
  const lines = block.split('\n');
  const commands = lines.filter((line) => !line.startsWith('!'));
  expect(withoutOutput(lines.map((line) => line.replace(/^!/, '')))).toEqual({
    lines: lines.at(-1)?.startsWith('!') ? [...commands, ''] : commands,
    skipped: lines.length - commands.length,
  });
});

test("[T13] a web page's padding does not break a command", () => {
  const block = ['cat <<END ', 'a ', 'END ', 'echo \\ ', '\u00A0\u00A0b\u00A0c'];
  expect(withoutOutput(block).lines).toEqual(['cat <<END ', 'a ', 'END', 'echo \\', '  b\u00A0c']);
});

test('[T13] any block loses only the lines that are counted', () => {
  const line = fc.constantFrom('$ a', '$ a \\', '$ a <<E', 'E', '> E', '"', '$ (', ')', 'redis> a', 'OK');
  const check = fc.property(fc.array(line), (block) => {
    const { lines, skipped } = withoutOutput([...block, '']);
    expect(lines.length + skipped).toBe(block.length + 1);
  });
  fc.assert(check);
});
