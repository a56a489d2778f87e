// Decides under which loss the audit offers its fix.
import { isFatalRuling } from '../../verdict/index.ts';
import type { Audit } from '../../verdict/index.ts';
import type { LossRow, LossRows } from '../../trials/rows.ts';

/** Returns the first row in which one server, host or zone stops the deployment. A managed service gets no fix. */
export const rowWithFix = ({ model }: Audit, { losses }: LossRows): LossRow | undefined =>
  model.topology.managed
    ? undefined
    : losses.find(({ loss }) => loss.of !== 'pair' && loss.of !== 'chosen' && isFatalRuling(loss.ruling));
