import { expect, test } from 'vitest';
import { catalogue as en } from '../../../src/i18n/en';
import { checkClaims } from '../checkClaims';
import type { ClaimJudge } from './claim';
import { clusterJudge } from './cluster';
import { runOf } from './judged';
import { routingJudge } from './routing';
import { subjectJudge } from './subject';

const calm = 'cluster replicas=0 seed=7\nrun for=1s';
const halfMoved = `${calm}
client c1 MSET {cart}:1 a {cart}:2 b
node n2 CLUSTER SETSLOT 15997 IMPORTING <n3>
node n3 CLUSTER SETSLOT 15997 MIGRATING <n2>
node n3 MIGRATE 127.0.0.1 7001 {cart}:1 0 1000`;

test.each([
  ['SET name Ada', calm, 'name belongs to slot 5798, on n2'],
  ['GET {name}:a', calm, 'Only the part in braces is hashed'],
  ['MSET name 1 {name}:a 2 cart 3', calm, 'CROSSSLOT: name and cart are in different slots'],
  ['MGET name {name}:a', calm, 'Braces keep keys together, so MGET works'],
  ['GET {cart}:1', halfMoved, '{cart}:1 is already on n2, but its slot is not'],
  ['GET {cart}:9', halfMoved, 'Key on the move: n3 sends the client to n2'],
  ['MGET {cart}:1 {cart}:2', halfMoved, 'TRYAGAIN: slot 15997 is half moved'],
])('the headline after %s', (command, world, expected) => {
  let last: string | undefined;
  const statements: ClaimJudge['statements'] = (screen) => {
    const said = subjectJudge.statements(screen);
    last = said[0]?.text(en);
    return said;
  };
  const run = runOf(`${world}\nclient c1 ${command}\nrun for=0.3s`);
  expect(checkClaims(run, [routingJudge, clusterJudge, { ...subjectJudge, statements }])).toEqual([]);
  expect(last).toBe(expected);
});
