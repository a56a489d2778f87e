// The audit's main tab: any current incident, the verdict's assumptions, and a row for each possible loss and
// rolling restart.
import { faults, isFatalRuling } from '../../verdict/index.ts';
import type { Audit } from '../../verdict/index.ts';
import { changeQuestion, setPasteMode, resumeTrials, stopTrials } from '../controls.ts';
import { useYourCluster } from '../state.ts';
import { useAuditWords } from '../words.ts';
import { Assumptions, DecidingAssumptions } from '../paste/Assumptions.tsx';
import { rowWithFix } from '../fix/rowWithFix.ts';
import { CustomLossPicker } from './CustomLossPicker.tsx';
import { LossItem } from './LossItem.tsx';
import { CurrentIncident } from './CurrentIncident.tsx';
import { PasteNotice } from '../paste/PasteNotice.tsx';
import { RestartItem } from './RestartItem.tsx';
import { StageSource } from '../stage/StageSource.tsx';
import { TryChange } from './TryChange.tsx';
import { YourVersion } from '../paste/YourVersion.tsx';
import { Select } from '../../../web/ui/controls/inputs.tsx';

interface Props {
  readonly audit: Audit;
}

function TrialProgress() {
  const texts = useAuditWords().yours;
  const { runsDone: done, runsWanted: wanted, isRunning, failure } = useYourCluster();
  if (failure !== null)
    return (
      <p className="refused" role="alert">
        {texts.failed(failure)}
      </p>
    );
  if (done >= wanted) return null;
  return (
    <p className="yours-progress muted yours-small" data-running={isRunning}>
      {texts.running(done, wanted)}{' '}
      <button type="button" className="term" onClick={isRunning ? stopTrials : resumeTrials}>
        {isRunning ? texts.stop : texts.resume}
      </button>
    </p>
  );
}

function FaultSelect() {
  const texts = useAuditWords().yours;
  const fault = useYourCluster(({ question }) => question.fault);
  return (
    <div className="control-row yours-fault muted">
      <label>
        {texts.how}{' '}
        <Select
          options={faults.map((one) => [one, texts.faults[one]])}
          value={fault}
          onChange={(chosen) => changeQuestion({ fault: chosen })}
        />
      </label>
      <TrialProgress />
      {texts.faultHelp[fault] && <p className="yours-small">{texts.faultHelp[fault]}</p>}
    </div>
  );
}

/**
 * Returns how many servers the pasted text names. A cluster's model may have one more: a placeholder for the
 * lost target of a slot migration.
 */
const countPastedServers = ({ config, topology }: Audit['model']): number =>
  Math.min(config.servers.length, config.deployment === 'cluster' ? topology.servers.length : Infinity);

export function LossesTab({ audit }: Props) {
  const texts = useAuditWords().yours;
  const rows = useYourCluster((state) => state.rows);
  const { losses, restarts } = rows;
  const { config, topology } = audit.model;
  const isKept = useYourCluster((state) => state.isKept);
  const isDown = isFatalRuling(audit.now);
  const caveat = texts.lossesCaveat(audit);
  const fixed = rowWithFix(audit, rows);
  return (
    <>
      {topology.isSimulated ? <StageSource /> : <PasteNotice />}
      <CurrentIncident audit={audit} />
      {!topology.isSimulated && (
        <>
          <p className="muted yours-small">
            {texts.from(countPastedServers(audit.model), audit.model)} {!isKept && texts.notKept}{' '}
            <button type="button" className="term" onClick={() => setPasteMode('new')}>
              {texts.another}
            </button>
          </p>
          <YourVersion audit={audit} />
          <DecidingAssumptions audit={audit} />
          <Assumptions audit={audit} />
        </>
      )}
      {(!isDown || losses.length + restarts.length > 0) && (
        <div className="yours-rows">
          {caveat && <p className="yours-small">{caveat}</p>}
          {!isDown && <FaultSelect />}
          <ul className="yours-losses">
            {losses.map((row) => (
              <LossItem key={row.key} audit={audit} row={row} hasFix={row === fixed} />
            ))}
            {restarts.map((row) => (
              <RestartItem key={row.key} audit={audit} row={row} />
            ))}
          </ul>
        </div>
      )}
      {isDown && <p className="muted">{texts.noRows}</p>}
      {!isDown && <CustomLossPicker audit={audit} />}
      {losses.some(({ outside }) => outside) && config.deployment !== 'replication' && (
        <TryChange audit={audit} />
      )}
      {topology.isSimulated && !isDown && <Assumptions audit={audit} />}
    </>
  );
}
