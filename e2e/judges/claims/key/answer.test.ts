import { expect, test } from 'vitest';
import { catalogue as en } from '../../../../src/i18n/en';
import { checkClaims } from '../../checkClaims';
import { following } from '../../keyRun';
import { cluster, runOf } from '../judged';
import { keyJudge } from '.';

const alone = 'standalone seed=7\nrun until=1s';

test.each([
  ['incr owner', alone, /^n1 answered INCR with an error \/ ERR value is not an integer/],
  ['PING', cluster, /^n\d answered PING \/ No other node was asked. Answer: PONG$/],
  ['DBSIZE', alone, /^n1 answered DBSIZE \/ Answer: \(integer\) \d+$/],
  ['FLUSHALL', `${cluster}\nclient c1 PING`, /^n\d answered FLUSHALL/],
  ['FLUSHALL', alone, /^$/], // the key's own headline says that it is gone
  ['GET owner', cluster, /^$/],
  ['PING\nkill n4', cluster, /^$/],
  ['PING', `${cluster}\nfreeze n2`, /^$/],
])('the headline after %s (%#)', (command, world, expected) => {
  const lines = [world, 'client c1 SET owner Ada', `client c1 ${command}`, 'run for=0.5s'];
  let last = '';
  const statements: typeof keyJudge.statements = (screen) => {
    const said = keyJudge.statements(screen);
    last = said.find(({ kind }) => kind.startsWith('answer'))?.text(en) ?? '';
    return said;
  };
  expect(checkClaims(following(runOf(lines.join('\n')), 'owner'), [{ ...keyJudge, statements }])).toEqual([]);
  expect(last).toMatch(expected);
});
