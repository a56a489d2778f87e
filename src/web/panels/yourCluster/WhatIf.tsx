// The audit's main tab: any current incident, the verdict's assumptions, and a row for each possible loss and
// rolling restart.
import { faults, stops } from '../../../audit/verdict';
import type { Audit } from '../../../audit/verdict';
import { ask, paste, resume, stop } from './controls';
import { useYours } from './state';
import { useAuditWords } from './words';
import { Assumptions, Deciding } from './Assumptions';
import { Choose } from './Choose';
import { LossItem } from './LossItem';
import { NowItem } from './NowItem';
import { PasteNotice } from './PasteNotice';
import { RestartItem } from './RestartItem';
import { TryChange } from './TryChange';
import { YourVersion } from './YourVersion';

interface Props {
  readonly audit: Audit;
}

function Progress() {
  const texts = useAuditWords().yours;
  const { runsDone: done, runsWanted: wanted, isRunning, failure } = useYours();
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
      <button type="button" className="term" onClick={isRunning ? stop : resume}>
        {isRunning ? texts.stop : texts.resume}
      </button>
    </p>
  );
}

function Fault() {
  const texts = useAuditWords().yours;
  const fault = useYours(({ question }) => question.fault);
  return (
    <div className="yours-fault muted">
      <label>
        {texts.how}{' '}
        <select
          value={fault}
          onChange={({ target }) => ask({ fault: faults[target.selectedIndex] ?? 'crash' })}
        >
          {faults.map((one) => (
            <option key={one} value={one}>
              {texts.faults[one]}
            </option>
          ))}
        </select>
      </label>
      <Progress />
      {texts.faultHelp[fault] && <p className="yours-small">{texts.faultHelp[fault]}</p>}
    </div>
  );
}

/**
 * Returns how many servers the pasted text names. A cluster's model may have one more: a placeholder for the
 * lost target of a slot migration.
 */
const countRead = ({ config, topology }: Audit['model']): number =>
  Math.min(config.servers.length, config.deployment === 'cluster' ? topology.servers.length : Infinity);

export function WhatIf({ audit }: Props) {
  const texts = useAuditWords().yours;
  const { losses, restarts } = useYours((state) => state.rows);
  const { config, topology } = audit.model;
  const isKept = useYours((state) => state.isKept);
  const isDown = stops(audit.now);
  const caveat = texts.lossesCaveat(audit);
  const rowWithFix = losses.find(
    ({ loss }) => loss.of !== 'pair' && loss.of !== 'chosen' && stops(loss.ruling),
  );
  return (
    <>
      <PasteNotice />
      <NowItem audit={audit} />
      <p className="muted yours-small">
        {texts.from(countRead(audit.model), audit.model)} {!isKept && texts.notKept}{' '}
        <button type="button" className="term" onClick={() => paste('new')}>
          {texts.another}
        </button>
      </p>
      <YourVersion audit={audit} />
      <Deciding audit={audit} />
      <Assumptions audit={audit} />
      {(!isDown || losses.length + restarts.length > 0) && (
        <div className="yours-rows">
          {caveat && <p className="yours-small">{caveat}</p>}
          {!isDown && <Fault />}
          <ul className="yours-losses">
            {losses.map((row) => (
              <LossItem
                key={row.key}
                audit={audit}
                row={row}
                hasFix={row === rowWithFix && !topology.managed}
              />
            ))}
            {restarts.map((row) => (
              <RestartItem key={row.key} audit={audit} row={row} />
            ))}
          </ul>
        </div>
      )}
      {isDown && <p className="muted">{texts.noRows}</p>}
      {!isDown && <Choose audit={audit} />}
      {losses.some(({ outside }) => outside) && config.deployment !== 'replication' && (
        <TryChange audit={audit} />
      )}
    </>
  );
}
