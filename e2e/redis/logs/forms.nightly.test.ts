// Every recorded incident of every version, in every form of export.
import { test } from 'vitest';
import { versions } from '../../../src/engine';
import { fuzzForms } from './damagedForms';
import { incidents, summaryIncidents } from './incidents';
import { testForms } from './sameStory';

for (const version of versions)
  for (const { name } of [...incidents, ...summaryIncidents]) testForms(version, name);

test('a damaged export is read', () => fuzzForms(8, 1500));
