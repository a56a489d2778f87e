// The line below an outcome about which there is no more to say. Pure.
import type { Catalogue } from '../../../i18n';
import type { RunFacts } from '../../state/facts';
import { isAllServed } from '../../state/run';

/**
 * Returns the sentence that all keys are served. During an outage it returns '', and sentence/sentence.ts
 * describes the outage instead.
 */
export const serviceLine = (facts: RunFacts, { actionOutcomes }: Catalogue): string =>
  isAllServed(facts) ? actionOutcomes.allServed : '';
