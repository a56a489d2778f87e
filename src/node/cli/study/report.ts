// The report of a study: a picture, its metrics, the transcript, and the command that repeats it, as a page or as Markdown.
// Boundary: export/ writes both forms.
import type { Block, Document } from '../../../export/report/document.ts';
import { histogramOf } from '../../../export/report/histogram.ts';
import { htmlOf } from '../../../export/report/html.ts';
import { markdownOf } from '../../../export/report/markdown.ts';
import { describeHidden, namelessFigure } from '../../../runs/privacy/namelessFigure.ts';
import { describeMistake, isMistake } from '../../../runs/transcript/index.ts';
import { UsageError } from '../options.ts';
import { save } from '../output.ts';
import type { FinishedStudyRun, Study } from './plan.ts';
import { cellsOf, columns, endingsOf, rowsOf, sizeOf, versionLabel } from './print.ts';

const forms: Readonly<Record<string, (document: Document) => string>> = {
  '.html': htmlOf,
  '.htm': htmlOf,
  '.md': markdownOf,
};

/** Returns the function that prints a report in a file's format. It throws for an unknown extension. */
export function reportPrinterFor(file: string): (document: Document) => string {
  const [ending = ''] = /\.\w+$/.exec(file.toLowerCase()) ?? [];
  const form = forms[ending];
  if (!form) throw new UsageError(`--report takes a file that ends in .html or .md, not ${file}`);
  return form;
}

/** Throws a usage error for an unknown extension. Call it before runs that may take hours. */
export function checkReportExtension(file: string): void {
  reportPrinterFor(file);
}

const heading = (level: 2 | 3, words: string): Block => ({ kind: 'heading', level, text: words, mark: null });
const text = (label: string, words: string): Block => ({ kind: 'text', label, text: words });
const capital = (words: string): string => words.charAt(0).toUpperCase() + words.slice(1);

/** Returns a study and its runs without passwords and private names, or null if it has none. */
export function withoutNames(study: Study, done: readonly FinishedStudyRun[]) {
  const transcripts = study.blocks.map(({ transcript }) => transcript);
  const figures = transcripts.map((transcript) => {
    const figure = namelessFigure(transcript, {}, transcripts);
    if (isMistake(figure)) throw new UsageError(describeMistake(figure));
    return figure;
  });
  const hider = figures.find(({ hides }) => hides !== null);
  if (!hider?.hides) return null;
  const blocks = study.blocks.map((block, index) => ({
    ...block,
    setting: figures[index]?.text(block.setting) ?? block.setting,
    transcript: figures[index]?.transcript ?? block.transcript,
  }));
  const remarks = [
    ...(study.remarks ?? []).map((remark) => hider.text(remark)),
    remarksOnHidden[hider.hides],
  ];
  return {
    warning: describeHidden(hider.hides, '--names'),
    study: { ...study, blocks, remarks },
    done: done.map((one) => ({ ...one, elected: one.elected.map((name) => hider.process(name)) })),
  };
}

const remarksOnHidden = {
  names: 'Names, addresses and passwords are replaced, so a new run may differ. --names keeps them.',
  passwords: 'Passwords are replaced. --names keeps them.',
};

export function saveReport(file: string, study: Study, done: readonly FinishedStudyRun[]): void {
  const { by, blocks, firstSeed, runs } = study;
  const svg = histogramOf(
    blocks.map(({ setting }, block) => ({
      name: setting,
      outages: done.filter((one) => one.block === block).map(({ outage }) => outage && outage / 1_000_000),
    })),
  );
  const document: Document = {
    language: 'en',
    title: 'A study of failovers',
    date: new Date().toLocaleDateString('en', { dateStyle: 'long' }),
    picture: svg === null ? null : { svg, description: 'Time without service: how many runs had which' },
    blocks: [
      heading(2, 'Figures'),
      text('', `${sizeOf(study, done)}. The seed is that of the worst run.`),
      ...[...(study.remarks ?? []), ...versionLabel(study)].map((line) => text('', line)),
      ...rowsOf(study, done).flatMap((row): readonly Block[] => [
        ...(row.setting === '' ? [] : [heading(3, row.setting)]),
        { kind: 'table', head: ['', ...columns], rows: cellsOf(row) },
        ...endingsOf(row).map(([name, ending]) => text(capital(name), ending)),
      ]),
      ...blocks.flatMap(({ setting, transcript }): readonly Block[] => [
        heading(2, setting === '' ? 'Transcript' : `Transcript with ${setting}`),
        { kind: 'code', text: transcript.trimEnd() },
      ]),
      heading(2, 'Run it again'),
      text('', 'Save a transcript from above as transcript.txt.'),
      { kind: 'code', text: `hashslot study transcript.txt --runs ${runs} --from-seed ${firstSeed}` },
      text('Version', by),
    ],
  };
  save(file, reportPrinterFor(file)(document));
}
