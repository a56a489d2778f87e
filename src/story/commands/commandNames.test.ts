// The field's list of commands is that of the engine.
import { expect, test } from 'vitest';
import { commandSpecs } from '../../engine/server/specs/all';
import { blockingCommands, otherCommands } from './commandNames';

test.each([
  { isBlocking: true, names: blockingCommands },
  { isBlocking: false, names: otherCommands },
])('the commands that block: $isBlocking', ({ isBlocking, names }) => {
  const specs = [...commandSpecs.values()].filter(({ flags }) => flags.includes('blocking') === isBlocking);
  expect([...names]).toEqual(specs.map(({ name }) => name).toSorted());
});
