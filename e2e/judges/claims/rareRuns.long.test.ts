// Random runs in which a statement was once false. Every judge checks every screen of them.
import { expect, test } from 'vitest';
import { checkClaims } from '../checkClaims';
import { randomRun, runForClaims } from '../randomRun';
import { claimJudges } from '.';

test.each([
  ['a forced failover whose only candidate is being made a replica', 10_098],
  ['a lone master that no report reaches', 10_133],
  ['a crashed master of Valkey that is back before the promotion', 1_000_091],
  ['the second connection of a full copy', 1_000_101],
  ['an empty copy that Valkey reads in one turn', 1_000_106],
  ['a thawed master of Valkey that votes for its own replica', 1_000_119],
  ['a replica that has just heard of the FAIL, beside another', 1_000_141],
  ['a reset master of Valkey that the others have met again', 1_000_159],
  ['a FAIL message that is lost in a cut', 10_243],
  ['an election that outlasts its manual failover', 10_393],
  ['two replicas that copy each other', 30_228],
  ['a master that thaws while sentinels elect a leader', 30_242],
  ['a replica that its new master does not know as one yet', 30_245],
  ['a promoted master that hands over while the old one runs', 1958],
  ['a stale replica beside two that copy each other', 1892],
  ['a replica with the last copy while clients use a new, empty server', 5012],
  ['a replica that has not noticed that its master is back empty', 5053],
  ['a failover that needs the vote of an overloaded master', 6037],
  ['a connection that has outlived a loss of power', 20_280],
  ['a replica whose FAILOVER is not over', 20_386],
  ['an old master that returns while a client is being told its address', 10_914],
  ['a thawed master that refreshes its stale replicas', 433],
  ['a forced failover while the master takes writes', 789],
  ['an empty server that accepts no more connections', 349],
  ['a replica that has just been restarted', 20_124],
  ['a second master that hides its priority of 0', 20_346],
  ['clients that would return to an emptied master', 980],
  ['a replica of a dead replica of a replaced master', 1118],
  ['a write that only a writable replica has', 100_004],
  ['a slot that is taken from a lost id', 100_125],
  ['a dead server with a slot before there is a cluster', 100_143],
  ['a spare server while a master is cut off', 100_149],
  ['a promoted master that returns while clients write to the old one', 100_294],
  ['a voter with a longer node timeout', 100_085],
  ['a writable replica that the sentinels would pass over', 100_378],
  ['a slot that is taken by hand while redis-cli runs', 100_461],
  ['a cut-off replica whose master has just restarted', 100_157],
  ['a replica that is about to count one master too many', 100_219],
  ['replicas that lack what their new master took as a replica', 100_362],
  ['a writable replica with the same offset as the others', 100_380],
  ['replicas that have missed the new epoch of their master', 100_467],
  ['a master that has forgotten the only master that it can reach', 100_499],
  ['a second master that is out of memory', 41_002],
  ['a healing while a SHUTDOWN waits', 100_554],
  ['the slots of a master that is shutting down', 941],
])('the page says nothing false about %s', (_, seed) => {
  expect(checkClaims(randomRun(seed), claimJudges)).toEqual([]);
});

test.each([
  ['a cut-off master that has not heard of another master', 35],
  ['slots of an id that was lost with its disk', 309],
  ['a replica that has missed the move of a slot', 1311],
  ['a replica that counts fewer masters than the others', 10_241],
  ['a replaced master that wins its slots back', 10_397],
  ['a replaced master whose heir is frozen', 1],
  ['a failed master whose replica lacks only the votes', 20_429],
  ['a command that reaches a node after its restart', 20_055],
  ['a slot that a master drops and adds again', 100_101],
  ['an offer for a server that has restarted after a power cut', 300_047],
])('after a broken reshard, the page says nothing false about %s', (_, seed) => {
  expect(checkClaims(runForClaims(seed), claimJudges)).toEqual([]);
});

test.each([
  ['a server that starts just after another took a write and stopped', 200_030],
  ['a slot that a node outside the cluster gives itself', 300_001],
  ['an initial key whose overwrite is not acknowledged yet', 300_015],
  ['initial keys that no file has', 300_016],
  ['overwritten initial keys in an old file', 300_020],
  ['initial keys in an append-only file that awaits its rewrite', 300_035],
  ['a planned failover that follows a forced one', 567],
  ['an outage that ends between two checks of service', 441],
  ['a master that takes one slot while it loses another', 200_031],
  ['writes at risk that are overwritten meanwhile', 1_001_010],
  ['a master whose last slots have migrated atomically', 1_001_023],
  ['a node whose ban still spreads', 1_001_185],
  ['the headline about such a master', 1_001_091],
  ['initial keys that go with a SHUTDOWN, and writes that were lost earlier', 1_001_152],
])('no claim refuses what is true of %s', (_, seed) => {
  expect(checkClaims(runForClaims(seed), claimJudges)).toEqual([]);
});
