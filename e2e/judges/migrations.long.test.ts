import { expect, test } from 'vitest';
import { judgeMigrations } from './migrations';

test.each(Array.from({ length: 20 }, (_, i) => i + 1))(
  '[W14] the ledger stays true while faults meet an atomic slot migration, seed %i',
  (seed) => expect(judgeMigrations(seed)).toBeNull(),
);
