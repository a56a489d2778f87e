// Advice for a slot that is half moved, and the program that it names.
import { expect, test } from 'vitest';
import { findingsOf } from '../analysis/topology/findings';
import { id } from '../analysis/topology/testdata/reading';
import { findings } from './en/findings';
import { yours } from './en/yours';
import { findingText, placeOf } from './findings';
import { findings as korean } from './ko/findings';
import { audited } from './testdata/audited';
import { wrongIn } from './testdata/wrong';

const RANGES = ['0-5460', '5461-10922', '10923-16383'];
const [LEAVING, COMING] = [`[3300->-${id(2)}]`, `[3300-<-${id(1)}]`];
const VALKEY = 'Valkey server v=9.1.0 sha=00000000:0';

/** CLUSTER NODES at one of six nodes. 7004 to 7006 follow 7001 to 7003. */
const view = (own: number, marks = ''): string =>
  [1, 2, 3, 4, 5, 6]
    .map((n) => {
      const role = n > 3 ? `slave ${id(n - 3)}` : 'master -';
      const rest = `0 0 ${n > 3 ? n - 3 : n} connected ${RANGES[n - 1] ?? ''} ${n === own ? marks : ''}`;
      return `${id(n)} 127.0.0.1:700${n}@1700${n} ${n === own ? 'myself,' : ''}${role} ${rest}`;
    })
    .join('\n') + '\n';

function advice(...texts: readonly string[]) {
  const moves = findingsOf(audited(...texts).model).filter((one) => one.type === 'openSlots');
  for (const move of moves) expect(wrongIn(findingText(korean, move).todo, 'ko')).toEqual([]);
  const steps = moves.flatMap(({ mend }) => mend);
  return {
    moves: moves.map(({ from, to, successor }) => [from, to, successor]),
    steps,
    commands: steps.map(({ on, argv }) => `${on}> ${argv.join(' ')}`),
    todo: moves.map((move) => findingText(findings, move).todo).join(' '),
  };
}

test('the keys move first, and the owner changes only when none is left', () => {
  const { commands, todo } = advice(view(1, LEAVING), view(2, COMING));
  expect(commands).toEqual([
    '7001> CLUSTER GETKEYSINSLOT 3300 100',
    '7001> MIGRATE 127.0.0.1 7002 "" 0 5000 REPLACE KEYS <keys>',
  ]);
  expect(todo).toContain(`Only then send CLUSTER SETSLOT 3300 NODE ${id(2)} to 7002, and then to 7001.`);
  expect(todo).toMatch(/--cluster fix can delete/);
});

test('a mark that no text shows is set before any key moves', () => {
  expect(advice(view(1, LEAVING)).commands[0]).toBe(`7002> CLUSTER SETSLOT 3300 IMPORTING ${id(1)}`);
  expect(advice(view(2, COMING)).commands[0]).toBe(`7001> CLUSTER SETSLOT 3300 MIGRATING ${id(2)}`);
});

test('--cluster fix comes with a warning where the source is not the owner', () => {
  const { commands, todo } = advice(view(2, `[3300-<-${id(3)}]`));
  expect(commands).toEqual(['null> redis-cli --cluster fix 127.0.0.1:7001']);
  expect(todo).toMatch(/--cluster fix can delete.*SAVE/);
});

test.each([
  ['the target', [view(5, COMING)]],
  ['the source', [view(4, LEAVING)]],
  ['both, beside their masters', [view(1, LEAVING), view(4, LEAVING), view(2, COMING), view(5, COMING)]],
])('[M8] the marks at a replica of %s are those of its master', (_, texts) => {
  expect(advice(...texts).moves).toEqual([['7001', '7002', undefined]]);
  expect(audited(...texts).model.config.version).toBe('valkey-9.1');
});

test.each([VALKEY, 'Valkey server v=7.2.5 sha=00000000:0'])('advice names valkey-cli after "%s"', (sign) => {
  const { steps, todo } = advice(sign, view(2, `[3300-<-${id(3)}]`));
  expect(steps.map((step) => [step.argv[0], placeOf(step)])).toEqual([['valkey-cli', 'shell']]);
  expect(todo).not.toContain('redis-cli');
  const audit = audited(sign, view(1).replace('0-5460', '0-5000'));
  expect(yours.remedyNow(audit)).toMatch(/^valkey-cli --cluster fix/);
  const programs = audit.model.assumptions.map(({ ask }) => ask?.argv[0]);
  expect(programs).toContain('valkey-cli');
  expect(programs).not.toContain('redis-cli');
});
