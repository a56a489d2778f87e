// The row above the worlds of "Sentinel or Cluster?", which chooses the application and the fault.
import { jobs } from '../../../engine/actions/ranges.ts';
import type { Config } from '../../../engine/config.ts';
import { designsTextsOf } from '../../../i18n/lazy/designs.ts';
import {
  CUT_S,
  designFaultIn,
  designFaults,
  withDesignChoice,
} from '../../../runs/scenarios/designChoices.ts';
import type { DesignFault } from '../../../runs/scenarios/designChoices.ts';
import { useStore } from '../../store/index.ts';
import { setResultCardOpen, useOpenRuns } from '../../store/runs/openRuns.ts';
import { keepingPendingSettings } from '../../store/page/settingsTab.ts';
import { inputsOfSide } from '../../store/runs/afterResult.ts';
import { compareWorlds } from '../../store/runs/comparing.ts';
import { jumpToResult } from '../../store/runs/comparisonResult.ts';
import { Select } from '../../ui/controls/inputs.tsx';
import { useWords } from '../../ui/words.tsx';
import { sides } from '../worlds/comparedWorlds.tsx';

/** Opens both worlds with a choice. A result on the screen is replaced at once, without the playback. */
function choose(app: Config['app'], fault: DesignFault): void {
  const [first, second] = sides.map(inputsOfSide).map((run) => run && withDesignChoice(run, app, fault));
  if (!first || !second) return;
  const hadResult = useOpenRuns.getState().kind === 'result';
  keepingPendingSettings(() => compareWorlds(first, second));
  if (hadResult && fault !== 'none') jumpToResult();
  else setResultCardOpen(false);
}

export function DesignChooser() {
  const texts = designsTextsOf(useWords());
  const app = useStore(({ opened }) => (opened?.world.config as Partial<Config> | undefined)?.app ?? 'none');
  const fault = useStore(({ opened, strip }) =>
    designFaultIn([...(opened?.world.timeline ?? []), ...strip.actions]),
  );
  const faultTexts = texts.faults(CUT_S);
  return (
    <div className="design-chooser">
      <label>
        <span>{texts.app}</span>
        <Select
          options={jobs.map((name) => [name, texts.apps[name]])}
          value={app}
          onChange={(chosen) => choose(chosen, fault)}
        />
      </label>
      <label data-next={fault === 'none'}>
        <span>{texts.fault}</span>
        <Select
          options={designFaults.map((name) => [name, faultTexts[name]])}
          value={fault}
          onChange={(chosen) => choose(app, chosen)}
        />
      </label>
    </div>
  );
}
