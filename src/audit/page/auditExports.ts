// Saves the audited deployment as a report, a compose.yaml, a transcript or the script of its fix.
// Boundary: Share offers them, and decides whether they have the real names.
import { crashScenario, currentStateScenario } from '../verdict/index.ts';
import { composeOf } from '../../export/compose/index.ts';
import { planFix } from '../fix/index.ts';
import { fixScript } from '../fix/script/script.ts';
import { buildReportData } from '../report/reportData.ts';
import { composeGuessesOf } from '../report/guesses.ts';
import type { ComposeSource } from '../report/guesses.ts';
import { renderReport } from '../report/report.ts';
import type { ReportData } from '../report/report.ts';
import { anonymiseResults } from '../trials/anonymiseResults.ts';
import { currentVerdict } from '../trials/rows.ts';
import type { AuditResults } from '../trials/rows.ts';
import type { Catalogue } from '../../i18n/index.ts';
import { RULES } from '../../runs/share/rules.ts';
import { readView } from '../../runs/share/sharedView.ts';
import { printScenario } from '../trials/printScenario.ts';
import type { StageInput } from '../../scene/diagram/input.ts';
import { withWhatIf } from '../../scene/diagram/withWhatIf.ts';
import { createRingStillRenderer } from '../../scene/ring/still.ts';
import { startEngine } from '../../worker/page/startEngine.ts';
import { controls, front, useStore } from '../../web/store/index.ts';
import { replayAnonymized, stageInputOfReplay } from '../../web/store/connection/replay.ts';
import { auditHistoryEntries } from '../../web/store/saving/auditHistory.ts';
import { rowWithFix } from './fix/rowWithFix.ts';
import { whatIfOf } from './stage/stageVerdict.ts';
import { useYourCluster } from './state.ts';
import { saveBlob } from '../../web/ui/browser/saveFile.ts';
import { withAuditTexts } from './words.ts';
import type { AuditWords } from './words.ts';

export interface AuditExports {
  readonly saveReport: typeof saveReport;
  readonly saveLoss: typeof saveLoss;
  /** Whether there is a fix for real servers. Its script always has their addresses. */
  readonly hasScript: boolean;
  readonly printScript: typeof printScript;
  readonly saveScript: (words: Catalogue) => void;
}

/**
 * Returns the exports of the audit, or null unless it is about the run on the stage. Share looks for names to
 * hide only in that run.
 */
export function exportsOfStage(): AuditExports | null {
  const { audit, rows, key } = useYourCluster.getState();
  if (!audit) return null;
  const isPasted = !audit.model.topology.isSimulated;
  const world = useStore.getState().opened?.world;
  if (isPasted && (!world || auditHistoryEntries.get(world.timeline)?.yours !== key)) return null;
  return {
    saveReport,
    saveLoss,
    hasScript: isPasted && rowWithFix(audit, rows) !== undefined,
    printScript,
    saveScript: (words) => saveTextFile('fix.sh', 'text/x-shellscript', printScript(words)),
  };
}

const saveTextFile = (name: string, type: string, text: string): void =>
  saveBlob(name, new Blob([text], { type: `${type};charset=utf-8` }));

/**
 * Returns the audit to export, anonymized unless `hasNames` is set. Every file is made from this, so that no
 * hidden name can leak.
 */
function auditForExport(hasNames: boolean): AuditResults {
  const { audit, rows, summaries, question } = useYourCluster.getState();
  if (!audit) throw new Error('no text has been read');
  return hasNames ? { audit, rows, summaries } : anonymiseResults({ audit, rows, summaries }, question);
}

function printScript(words: Catalogue): string {
  const { model } = auditForExport(true).audit;
  const fix = planFix(model);
  return fixScript(model, fix, fix.missing.map(withAuditTexts(words).findings.fix.missing));
}

/** Saves a compose.yaml for a run of the deployment, with what had to be assumed. */
export function saveCompose(words: Catalogue, source: ComposeSource, firstLines: readonly string[]): void {
  const guesses = composeGuessesOf(auditForExport(true).audit.model, {
    ...source,
    words: withAuditTexts(words),
  });
  saveTextFile(
    'compose.yaml',
    'application/yaml',
    composeOf(source.deployment, words.language, { ...guesses, lines: [...firstLines, ...guesses.lines] })
      .compose,
  );
}

/**
 * Saves a transcript for `hashslot run`. It crashes the servers that a fatal verdict names, or else those of
 * the audit's first loss. If the audit lists no loss, the transcript has only the current state.
 */
function saveLoss(hasNames: boolean): void {
  const { audit, rows, summaries } = auditForExport(hasNames);
  const { verdict } = currentVerdict(audit, rows, summaries);
  const loss = verdict.type === 'fatal' ? verdict.loss : audit.losses[0];
  const scenario = loss ? crashScenario(audit.model, loss.cases[0].names) : currentStateScenario(audit.model);
  saveTextFile('cluster.txt', 'text/plain', printScenario(scenario));
}

function drawReportStill(input: StageInput, words: AuditWords): ReportData['picture'] {
  const draw = createRingStillRenderer({ width: 960, height: 620 }, 'light');
  const paused = { ...input, playing: false, data: null, selection: null, highlight: [] };
  return { svg: draw(paused, words.yours.name).svg, description: input.texts.stage };
}

/**
 * Draws the report's picture of the deployment. Returns null unless the stage shows the verdict, since only
 * then does it show the judged state. The run on the stage has the real names, so it is replayed anonymized
 * unless `hasNames` is set.
 */
async function drawReportPicture(
  { audit, rows, summaries }: AuditResults,
  words: AuditWords,
  hasNames: boolean,
): Promise<ReportData['picture']> {
  const record = await controls.fetchRunRecord();
  const stageVerdict = useStore.getState().verdict;
  if (!record || !stageVerdict) return null;
  if (hasNames) {
    const input = stageInputOfReplay({ run: record.triple, stores: front }, words);
    return drawReportStill(withWhatIf(input, stageVerdict.say(words).whatIf), words);
  }
  const { verdict } = currentVerdict(audit, rows, summaries);
  const loss = verdict.type === 'fatal' ? verdict.loss : null;
  const whatIf = whatIfOf(audit, loss, 'crash', words.yours);
  const { end: at, ...triple } = record.triple;
  const engine = await startEngine();
  try {
    const anonymized = await replayAnonymized(
      { ...triple, at, rules: RULES, hash: null, view: readView(null) },
      engine,
    );
    return drawReportStill(withWhatIf(stageInputOfReplay(anonymized, words), whatIf), words);
  } finally {
    engine.close();
  }
}

async function saveReport(form: 'html' | 'markdown', catalogue: Catalogue, hasNames: boolean): Promise<void> {
  const words = withAuditTexts(catalogue);
  const date = new Date().toLocaleDateString(words.language, { dateStyle: 'long' });
  const exported = auditForExport(hasNames);
  const report = renderReport(
    {
      ...buildReportData(exported, words),
      date,
      picture: await drawReportPicture(exported, words, hasNames),
    },
    words.report,
  );
  if (form === 'html') saveTextFile('cluster.html', 'text/html', report.html);
  else saveTextFile('cluster.md', 'text/markdown', report.markdown);
}
