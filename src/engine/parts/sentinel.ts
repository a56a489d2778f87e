// The optional part that simulates sentinels.
import { optionalBehaviours } from '../behaviours';
import { firstConf, formSentinels, reportOf, sentinel } from '../sentinel';
import { optionalSentinels } from '../world/sentinels';

export function installSentinel(): void {
  optionalBehaviours.sentinel.install(sentinel);
  optionalSentinels.install({ firstConf, formSentinels, reportOf });
}
