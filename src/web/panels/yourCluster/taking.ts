// Saves a cluster as a report, a compose.yaml or a transcript. Boundary: export/ writes the texts.
import type { Config } from '../../../engine/config';
import { composeOf } from '../../../export/compose';
import { findingFacts, lossFacts, worldFacts } from '../../../export/facts';
import { reportOf } from '../../../export/report';
import { findingText } from '../../../i18n';
import type { Catalogue } from '../../../i18n';
import { RULES } from '../../../runs/share/rules';
import { useYours } from '../../store/yours';
import { killsOf, LOST_AT } from '../../../analysis/study/plan';
import { findingsOf } from '../../../analysis/topology/findings';
import type { Likeness } from '../../../analysis/topology/world';
import { copyRun } from '../../../runs/transcript';
import { figureOf, stageOnPage } from '../../view/figure';
import { saveBlob } from '../../ui/saveFile';

const save = (name: string, type: string, text: string): void =>
  saveBlob(name, new Blob([text], { type: `${type};charset=utf-8` }));

export const saveCompose = (config: Config): void =>
  save('compose.yaml', 'application/yaml', composeOf(config).compose);

const AFTER = 30_000_000; // µs: a failover with Redis's own node timeout is over by then

/** Ready for `hashslot run`: the loss of the first row. */
export function saveTranscript({ config }: Likeness): void {
  const [first] = useYours.getState().rows;
  const timeline = killsOf(first?.today.lost ?? []);
  const end = (LOST_AT + AFTER) as typeof LOST_AT;
  save('cluster.txt', 'text/plain', copyRun({ config, seed: 1, timeline, end }));
}

export function saveReport(form: 'html' | 'markdown', words: Catalogue): void {
  const { topology, zones, rows, likeness } = useYours.getState();
  if (!topology || !likeness) return;
  const { language, yours: texts, findings: findingTexts, report } = words;
  const findings = findingsOf(topology, zones).map((finding) =>
    findingFacts(finding, findingText(findingTexts, finding), findingTexts),
  );
  const stage = stageOnPage();
  const description = stage?.querySelector('.hs-picture')?.getAttribute('aria-label') ?? '';
  const runs = Math.max(0, ...rows.map(({ today }) => today.summary?.runs ?? 0));
  const made = reportOf(
    {
      title: texts.name,
      date: new Date().toLocaleDateString(language, { dateStyle: 'long' }),
      picture: stage && {
        svg: figureOf(stage, { scheme: 'light', title: texts.name, description }),
        description,
      },
      findings,
      losses: rows.map(({ loss, today }) => lossFacts(loss, today, texts)),
      ...worldFacts(likeness.config),
      version: `Redis 7.0.15, Hashslot ${RULES}`,
      seeds: runs === 0 ? '' : `1–${runs}`,
      command: `npx hashslot study --from nodes.txt --runs ${runs || 200} --lose ${rows[0]?.loss.cases[0]?.join(',') ?? 'NAME'}`,
    },
    report,
  );
  if (form === 'html') save('cluster.html', 'text/html', made.html);
  else save('cluster.md', 'text/markdown', made.markdown);
}
