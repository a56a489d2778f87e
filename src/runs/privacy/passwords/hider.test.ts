// Where passwords are found, what stays around them, and that the run goes the same way without them.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseConfig } from '../../../engine/index.ts';
import type { Config } from '../../../engine/index.ts';
import type { Instant } from '../../../engine/record.ts';
import { isMistake, parseTranscript, runTranscript } from '../../transcript/index.ts';
import { namelessFigure } from '../namelessFigure.ts';
import type { NamelessFigure } from '../namelessFigure.ts';
import { mayHavePasswords } from '../privateNames.ts';
import { createPasswordHider } from './hider.ts';

/** Types the lines into one terminal, and returns them as they are shared. */
function shared(text: string, lessonText?: string): string {
  const actions = text.split('\n').map((line) => ({ type: 'type', id: 't1', line }) as const);
  const hider = createPasswordHider({ configs: [], actions, lessonText });
  return actions.map((action) => (hider.action(action) as typeof action).line).join('\n');
}

test.each([
  'redis-server --port 7000 --requirepass § --masterauth § &',
  'sudo ./src/redis-cli -h 10.0.0.1 -a § ping',
  'valkey-cli --user bob --pass § ping',
  'redis-benchmark -a § -q',
  'redis-cli --cluster create 127.0.0.1:{7000..7002} -a §',
  'redis-cli -u redis://bob:§@127.0.0.1:7000/0',
  'redis-cli -u rediss://§@host',
  'redis-cli -p 7000 auth § > /dev/null 2>&1',
  'redis-cli -p $port config set maxmemory 1mb requirepass §; echo done',
  'for p in 1 2; do redis-cli -a § ping; done',
  'if redis-cli -a § ping | grep -q PONG; then echo up; fi',
  'id=$(redis-cli -a § cluster myid)',
  'echo "role: $(redis-cli -a § role)"',
  'bash -c "redis-cli -a § ping"',
  'seq 3 | xargs -I{} redis-cli -a § set k{} 1',
  'echo requirepass § >> redis.conf',
  'echo "masterauth §" | sudo tee -a /etc/redis/redis.conf',
  String.raw`echo -e "port 7000\nrequirepass §\nhz 5" > redis.conf`,
  String.raw`printf 'PING\r\nAUTH bob §\r\n' | redis-cli`,
  'redis-cli <<< "AUTH §"',
  "sed -i 's/# requirepass foobared/requirepass §/' redis.conf",
  "sed -i 's|^# *masterauth .*|masterauth §|g' redis.conf",
  "sed -i 's/foobared/§/g' redis.conf",
  "sed -i '$a requirepass §' redis.conf",
  'export REDISCLI_AUTH=§',
  'redis-server --requirpass §',
  'echo "requirpass §" > redis.conf',
  'config set requirepas §',
  'redis-server --requirepass "${NAME:-§}"',
  'REDIS_PASSWORD=${1:-§}',
  'docker run -e REDIS_PASSWORD=§ redis',
  'P=§\nredis-server --requirepass $P\nredis-cli -a "${P}" ping',
  'P=§\ncat > redis.conf <<EOF\nrequirepass $P\nEOF',
  'CLI="redis-cli -a §"\n$CLI ping',
  'CLI=redis-cli\n$CLI -a § ping',
  'requirepass §',
  '# requirepass §',
  'sentinel auth-pass mymaster §',
  'sentinel sentinel-pass §',
  'user bob on >§ ~* +@all',
  '127.0.0.1:7000> AUTH §',
  'HELLO 3 AUTH bob § SETNAME web',
  'MIGRATE 127.0.0.1 7001 "" 0 50 AUTH2 bob § KEYS auth k',
  'SENTINEL SET mymaster auth-pass § quorum 2',
  'SENTINEL CONFIG SET sentinel-pass §',
  "redis-cli ACL SETUSER bob on '>§'",
])('%s', (line) => {
  const timeline = [{ at: 0 as Instant, action: { type: 'type', id: 't1', line } as const }];
  expect(mayHavePasswords({ config: parseConfig({}) as Config, timeline })).toBe(true);
  for (const password of ['tiger', 'redis', '7000', 'Xq7-k_2P'])
    expect(shared(line.replaceAll('§', password))).toBe(line.replaceAll('§', 'hidden1'));
});

test.each([
  'ls -a; cp -a a b; tee -a redis.conf; grep -a requirepass redis.conf',
  'redis-cli CONFIG GET requirepass masterauth',
  'CONFIG GET requirepass masterauth',
  'CONFIG SET requirepass ""',
  'SET requirepass yes',
  'SET note "auth failed today"',
  'redis-cli GET auth',
  'redis-cli -a "$(cat secret.txt)" ping',
  "sed -i 's/^requirepass .*//' redis.conf",
  'PASSES=3',
  'requirepass hidden1',
])('%s stays', (line) => {
  expect(shared(line)).toBe(line);
});

test('an ordinary world needs no search', () => {
  expect(mayHavePasswords({ config: parseConfig({}) as Config, timeline: [] })).toBe(false);
});

test('one password gets one stand-in, however it is quoted', () => {
  const lines = [
    'requirepass "a b;c"',
    "redis-cli -a 'a b;c'",
    String.raw`redis-cli -a a\ b\;c`,
    String.raw`echo "masterauth \"a b;c\""`,
    String.raw`AUTH "a\x20b;c"`,
  ];
  expect(shared(lines.join('\n')).match(/hidden\d|b;c/g)).toEqual(lines.map(() => 'hidden1'));
});

test('a wrong password stays wrong, also beside a stand-in', () => {
  expect(shared('requirepass hidden1\nAUTH tiger\nAUTH lion\nAUTH tiger')).toBe(
    'requirepass hidden1\nAUTH hidden2\nAUTH hidden3\nAUTH hidden2',
  );
});

test.each(['Xq7k2P', 'bluemoon', 'correct-horse', '123456'])(
  'once %s is known, it is replaced everywhere',
  (password) => {
    const lines =
      'AUHT §\nSET note §!\n# mine is §\nprintf "requirepass %s" § > a.conf\nsed -i s/§/x/ a.conf\nAUTH §';
    expect(shared(lines.replaceAll('§', password))).toBe(lines.replaceAll('§', 'hidden1'));
  },
);

test('a password that the shell changes stays wrong', () => {
  expect(shared("redis-server --requirepass 'Top$ecret9'\nredis-cli -a Top$ecret9 ping")).toBe(
    'redis-server --requirepass hidden1\nredis-cli -a hidden2 ping',
  );
});

test("a lesson's own password stays, and the student's does not", () => {
  expect(shared('AUTH s3cret\nAUTH s3c', 'Send `AUTH s3cret`.')).toBe('AUTH s3cret\nAUTH hidden1');
});

function published(transcript: string, options = {}): NamelessFigure {
  const figure = namelessFigure(transcript, options);
  if (isMistake(figure)) throw new Error(figure.message);
  return figure;
}

test('a transcript keeps its names, comments and layout, and loses its results and its hash', () => {
  const written = `# hash 0123456789abcdef
# The password is tiger.
# node billing-0 AUTH lion
replication  requirepass="tiger" seed=7
server billing-0 192.0.2.1:6379
server billing-1 192.0.2.2:6379 master=billing-0 masterauth=tiger

node billing-0 AUTH tiger show=reply
----
tiger

mark in "Logged in with tiger"
`;
  expect(published(written)).toMatchObject({
    hides: 'passwords',
    transcript: written
      .replace(/.*\n/, '')
      .replace('----\ntiger\n', '')
      .replaceAll(/"tiger"|tiger/g, 'hidden1')
      .replace('lion', 'hidden2'),
  });
});

test("a figure's options are searched too, and its version decides what can be read", () => {
  const options = { version: 'valkey-9.1', actions: 'kill n1; node n2 AUTH lion' };
  const figure = published('replication primaryauth=tiger', options);
  expect(figure.transcript).toContain('primaryauth=hidden1');
  expect(figure.options(options)['actions']).toBe('kill n1; node n2 AUTH hidden2');
});

describe('with random passwords', () => {
  const password = fc.stringMatching(/^[A-Za-z\d][\w!#%&*+,.:;<=>?^|~가나é -]{7,20}[A-Za-z\d]$/);
  const lab = (right: string, wrong: string): string => `lab seed=3
run for=1ms show=all
$ cat > a.conf <<'EOF'
> requirepass "${right}"
> EOF
$ redis-server a.conf --daemonize yes
$ PW='${right}'
$ redis-server --port 6380 --replicaof 127.0.0.1 6379 --masterauth "$PW" --daemonize yes
run for=6s
$ redis-cli -a '${right}' --no-auth-warning set k v
$ redis-cli -a '${wrong}' --no-auth-warning get k
$ redis-cli -p 6380 get k
run for=1s
`;
  function printedBy(transcript: string): string {
    const script = parseTranscript(transcript);
    const done = isMistake(script) ? script : runTranscript(script);
    if (isMistake(done)) throw new Error(done.message);
    return done.text.match(/OK|WRONGPASS|\bv\b/g)?.join() ?? '';
  }

  test('the lab answers the same, and no password is left', async () => {
    await fc.assert(
      fc.property(password, password, (right, wrong) => {
        fc.pre(right !== wrong);
        const { transcript } = published(lab(right, wrong));
        expect([right, wrong].filter((one) => transcript.includes(one))).toEqual([]);
        expect(printedBy(transcript)).toBe(printedBy(lab(right, wrong)));
        expect(printedBy(transcript)).toMatch(/OK,WRONGPASS,v$/);
      }),
      { numRuns: 15 },
    );
  });

  test('any typed text is read, and a second pass changes nothing', async () => {
    const pieces = [
      'redis-cli',
      '-a',
      'AUTH',
      'sed',
      'echo',
      's/',
      'requirepass',
      'x',
      '"',
      "'",
      '\\',
      '$(',
      ')',
    ];
    const text = fc.array(fc.constantFrom(...pieces, ' ', ' ', ' ', ';', '>', '<<<', '$P', 'P=', '[', '^'));
    await fc.assert(
      fc.property(text, (parts) => {
        const once = shared(parts.join(''));
        expect(shared(once)).toBe(once);
      }),
      { numRuns: 2000 },
    );
  });
});
