// The optional part that simulates sentinels.
import { optionalActions } from '../actions/act.ts';
import { addSentinels } from '../actions/reconfigure.ts';
import { optionalBehaviours } from '../behaviours.ts';
import { optionalOutlook } from '../forecast/optionalOutlook.ts';
import { readiness, sentinelOutlook } from '../forecast/sentinelOutlook.ts';
import { predictSentinels } from '../forecast/sentinels.ts';
import { sentinelLines } from '../log/lines/sentinel.ts';
import { optionalSentinelLines } from '../logging/writer.ts';
import { firstConf, formSentinels, reportOf, sentinel } from '../sentinel/index.ts';
import { optionalSentinelReaders } from '../survey/context/noteContext.ts';
import { sentinelReaders } from '../survey/context/sentinelContext.ts';
import { optionalSentinelMessages } from '../survey/failover/messages.ts';
import { amongSentinels } from '../survey/failover/sentinelMessages.ts';
import { optionalSentinels } from '../world/sentinels.ts';

export function installSentinel(): void {
  optionalBehaviours.sentinel.install(sentinel);
  optionalActions.addSentinels.install(addSentinels);
  optionalSentinels.install({ firstConf, formSentinels, reportOf });
  optionalSentinelLines.install(sentinelLines);
  optionalOutlook.install({ sentinelOutlook, readiness, predictSentinels });
  optionalSentinelMessages.install(amongSentinels);
  optionalSentinelReaders.install(sentinelReaders);
}
