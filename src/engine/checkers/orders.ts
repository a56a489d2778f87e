// The hook through which the ledger follows orders without a reply. Source: SPEC W19.
// Boundary: the code is in engine/application, an optional part.
import { optional } from '../kernel/optional';
import type { Mark } from '../server/persistence/shapes';
import type { Ledger } from './ledger';
import type { ObservedWorld } from './world';

export const optionalOrders = optional<{
  notePush(ledger: Ledger, world: ObservedWorld, index: number, argv: readonly string[]): void;
  confirmOrder(ledger: Ledger, mark: Mark): number | undefined;
}>('application');
