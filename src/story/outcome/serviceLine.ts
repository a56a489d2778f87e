// The line below an outcome about which there is no more to say. Pure.
import type { Catalogue } from '../../i18n';
import type { RunFacts } from '../state/facts';
import { isAllServed } from '../state/run';

/** Says that all keys are served. It is empty during an outage, which sentence/sentence.ts names instead. */
export const serviceLine = (facts: RunFacts, { actionOutcomes }: Catalogue): string =>
  isAllServed(facts) ? actionOutcomes.allServed : '';
