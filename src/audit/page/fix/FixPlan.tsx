// The fix for a loss that stops the deployment, shown in its row. A button expands the commands, the result
// before and after them, and what is still missing.
import { useMemo, useState } from 'react';
import { auditOf } from '../../verdict/index.ts';
import type { Audit, Loss } from '../../verdict/index.ts';
import { planFix } from '../../fix/index.ts';
import type { Fix } from '../../fix/index.ts';
import { controls } from '../../../web/store/index.ts';
import { setDrawerTall } from '../../../web/store/page/drawer.ts';
import { effectOfFix } from './fixEffect.ts';
import { lacksOnlyServers } from './fixedWorld.ts';
import { openFixedWorld, playFix } from '../stage/followStage.ts';
import { returnToOwnRun } from '../stage/stage.ts';
import { useYourCluster } from '../state.ts';
import { useAuditWords } from '../words.ts';
import { CommandList } from '../CommandList.tsx';

interface Props {
  readonly audit: Audit;
  /**
   * The loss of servers that this row is about. If the verdict names another, smaller loss, the fix's effect
   * is shown for both.
   */
  readonly loss: Loss;
}

function StageButtons({ fix }: { readonly fix: Fix }) {
  const texts = useAuditWords().yours.stage;
  const isPlaying = useYourCluster(({ playedFix }) => playedFix !== null);
  const perform = async (action: (fix: Fix) => Promise<void>): Promise<void> => {
    returnToOwnRun();
    setDrawerTall(false);
    await controls.whenRunLoaded();
    await action(fix);
  };
  const button = (name: string, action: (fix: Fix) => Promise<void>, className?: string) => (
    <button type="button" className={className} disabled={isPlaying} onClick={() => void perform(action)}>
      {name}
    </button>
  );
  const canAdd = lacksOnlyServers(fix);
  if (!canAdd && fix.steps.length === 0) return null;
  return (
    <div className="control-row">
      {canAdd && button(texts.addServers, openFixedWorld, 'primary')}
      {fix.steps.length > 0 && button(texts.playFix, playFix, canAdd ? undefined : 'primary')}
    </div>
  );
}

function FixDetails({ audit, loss }: Props) {
  const { yours, findings } = useAuditWords();
  const texts = findings.fix;
  const fix = useMemo(() => planFix(audit.model), [audit]);
  const after = useMemo(() => (fix.steps.length > 0 ? auditOf(fix.after) : null), [fix]);
  const effect = after ? effectOfFix(audit, after, loss) : [];
  const { isSimulated } = audit.model.topology;
  const missing = fix.missing.map(texts.missing);
  return (
    <div className="yours-more">
      <p>{texts.summary(fix)}</p>
      {after && effect.length > 0 && (
        <dl className="yours-compared">
          <dt>{texts.before}</dt>
          <dd>{effect.map(([one]) => `${yours.ifLost(audit, one)}.`).join(' ')}</dd>
          <dt>{texts.after}</dt>
          <dd>{effect.map(([, one]) => `${yours.ifLost(after, one)}.`).join(' ')}</dd>
        </dl>
      )}
      <CommandList steps={fix.steps} notes={fix.steps.map(texts.step)} />
      {fix.pausesMigration && (
        <p className="muted yours-small">{isSimulated ? yours.stage.migration : texts.migration}</p>
      )}
      {after && fix.fatal.length > 0 && (
        <p>
          {texts.stillFatal}: {fix.fatal.map((one) => yours.lossName(one, 'crash', fix.fatal)).join('; ')}
        </p>
      )}
      {missing.map((text) => (
        <p key={text}>{text}</p>
      ))}
      {isSimulated && <StageButtons fix={fix} />}
      {after && !isSimulated && <p className="muted yours-small">{texts.script}</p>}
    </div>
  );
}

export function FixPlan(props: Props) {
  const texts = useAuditWords().findings.fix;
  const [isOpen, setOpen] = useState(false);
  return (
    <div className="yours-fix">
      <button type="button" className="has-arrow" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {texts.find}
      </button>
      {isOpen && <FixDetails {...props} />}
    </div>
  );
}
