// The field's list of commands is that of the engine.
import { expect, test } from 'vitest';
import { commandSpecs } from '../../engine/server/specs/all';
import { commandNames } from './commandNames';

test('the field knows every command of the engine, and no other', () => {
  expect([...commandNames]).toEqual([...commandSpecs.values()].map(({ name }) => name).toSorted());
});
