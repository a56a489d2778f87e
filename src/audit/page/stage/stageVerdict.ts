// The verdict as the stage's headline, with the marks on the servers of one loss.
// Boundary: stage.ts shows it for a pasted deployment, and followStage.ts for the world on the stage.
import type { Audit, Fault, Loss } from '../../verdict/index.ts';
import { currentVerdict } from '../../trials/rows.ts';
import type { WhatIf } from '../../../scene/diagram/input.ts';
import type { StageVerdict } from '../../../web/store/state.ts';
import { useStore } from '../../../web/store/stores.ts';
import type { AuditTexts } from '../../texts/types.ts';
import { isOfStage, useYourCluster } from '../state.ts';
import type { YourClusterState } from '../state.ts';
import { auditTextsIn } from '../words.ts';

/** Returns what the picture marks and says for a loss, or for the present state if there is none. */
export function whatIfOf(
  { model, now }: Audit,
  loss: Loss | null,
  fault: Fault,
  texts: AuditTexts['yours'],
): WhatIf {
  // These masters are marked: the engine cannot imitate every refusal, so they would look healthy.
  const troubled =
    now.rule === 'refusing' || now.rule === 'unreached' || now.rule === 'cutOff' ? now.masters : [];
  const { isSimulated } = model.topology;
  const present = isSimulated ? texts.stage.present : texts.present;
  return {
    names: loss?.cases[0].names ?? troubled,
    ...(loss ? texts.centre(loss, fault) : present),
    ...(!isSimulated && { symptoms: texts.symptoms, masterless: model.masterless }),
  };
}

/**
 * Returns the verdict for the stage. It marks the row that is pointed at, else the expanded one, else the
 * fatal loss. Its words are cached for each language, since the stage asks for them on every frame.
 */
export function stageVerdictOf(state: YourClusterState): StageVerdict | null {
  const { audit, rows, summaries, open, pointed } = state;
  if (!audit) return null;
  const { verdict, summary } = currentVerdict(audit, rows, summaries);
  const row = rows.losses.find(({ key }) => key === (pointed ?? open));
  const isRestart = rows.restarts.some(({ key }) => key === pointed);
  const loss = row?.loss ?? (verdict.type === 'fatal' && !isRestart ? verdict.loss : null);
  const cache = new Map<string, ReturnType<StageVerdict['say']>>();
  return {
    isPasted: !isOfStage(state),
    say({ language }) {
      const cached = cache.get(language);
      if (cached) return cached;
      const texts = auditTextsIn(language).yours;
      const { title: headline, line } = texts.verdict(audit, verdict, summary);
      const said = { headline, line, whatIf: whatIfOf(audit, loss, row?.fault ?? 'crash', texts) };
      cache.set(language, said);
      return said;
    },
  };
}

/** Puts the verdict on the world that is on the stage, unless it is there. */
export function showOwnVerdict(): void {
  if (!useStore.getState().verdict) useStore.setState({ verdict: stageVerdictOf(useYourCluster.getState()) });
}

/** Gives the stage's own world its headline back. A pasted deployment keeps its verdict. */
export function hideOwnVerdict(): void {
  if (useStore.getState().verdict?.isPasted === false) useStore.setState({ verdict: null });
}

const hasStuckRuns = ({ summaries }: YourClusterState): boolean =>
  [...summaries.values()].some(({ stuck }) => stuck > 0);

useYourCluster.subscribe((now, before) => {
  if (!isOfStage(now) || now.playedFix) hideOwnVerdict();
  const hasChanged =
    (['audit', 'rows', 'open', 'pointed'] as const).some((field) => now[field] !== before[field]) ||
    (now.summaries !== before.summaries && hasStuckRuns(now));
  if (hasChanged && useStore.getState().verdict) useStore.setState({ verdict: stageVerdictOf(now) });
});
