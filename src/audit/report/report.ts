// Renders the audit's report as Markdown and as HTML: verdict, losses, fix, findings, assumptions, and how to
// run it again.
// Boundary: it only arranges finished texts, which report/reportData.ts collects. document.ts prints both formats.
import type { ReportTexts } from '../texts/report.ts';
import type { LossEnd } from '../trials/result.ts';
import type { Block, Document, Tone } from '../../export/report/document.ts';
import { htmlOf } from '../../export/report/html.ts';
import { markdownOf } from '../../export/report/markdown.ts';
import type { Urgency } from '../advice/findings.ts';

/** The content of a report, with its sentences already in the reader's language. */
export interface ReportData {
  /** The verdict, which is the report's title. */
  readonly title: string;
  /** The opening paragraphs: the reason for the verdict, and its caveats. */
  readonly lead: readonly string[];
  /** The date, formatted for the reader's language. */
  readonly date: string;
  /** The diagram, which only the HTML has. It is left out if the SVG is not safe. */
  readonly picture: { readonly svg: string; readonly description: string } | null;
  readonly findings: readonly ReportFinding[];
  /** The sentence that is shown if there are no findings. */
  readonly noFindings: string;
  readonly losses: readonly ReportLoss[];
  /** The paragraphs below the table of losses. */
  readonly lossNotes: readonly string[];
  readonly fix: ReportFix | null;
  readonly assumptions: readonly ReportAssumption[];
  /** The facts that were ignored, and the lines that were not understood. */
  readonly notUsed: readonly string[];
  readonly servers: readonly ReportServer[];
  /** The settings that differ from their defaults. */
  readonly settings: readonly (readonly [name: string, value: string])[];
  readonly version: string;
  /** The command line that repeats this audit. */
  readonly command: string;
}

export type ReportCommand = readonly [where: string, line: string];

export interface ReportFix {
  readonly heading: string;
  readonly summary: string;
  readonly commands: readonly ReportCommand[];
  /**
   * The labelled paragraphs below the commands: what each does, the verdict after them, and what is missing.
   */
  readonly notes: readonly (readonly [label: string, text: string])[];
}

export interface ReportAssumption {
  readonly text: string;
  /**
   * The key by which the command line's `--assume` option changes this assumption, or '' if it cannot be
   * changed.
   */
  readonly key: string;
  /** The command whose output would replace the assumption, or ''. */
  readonly ask: string;
  readonly is: 'deciding' | 'answered' | null;
}

export interface ReportFinding {
  readonly severity: Urgency;
  readonly title: string;
  readonly cost: string;
  readonly rule: string;
  readonly todo: string;
  readonly commands: readonly ReportCommand[];
}

export interface ReportLoss {
  readonly end: LossEnd;
  readonly what: string;
  /** What happens after this loss, with the measured values. */
  readonly happens: string;
  /** What the result rests on: a number of runs, or a rule. */
  readonly basis: string;
}

export interface ReportServer {
  readonly name: string;
  /** The zone, or '' if none is known. */
  readonly zone: string;
  readonly host: string;
  readonly isDead: boolean;
  readonly role: 'master' | 'replica' | 'sentinel';
  /** The name of the server's master if it is a replica of a known one, and otherwise ''. */
  readonly master: string;
  readonly address: string;
  readonly slots: string;
}

export function renderReport(
  report: ReportData,
  texts: ReportTexts,
): { readonly markdown: string; readonly html: string } {
  const { title, date, picture } = report;
  const blocks = [
    ...report.lead.map((text) => paragraph(text)),
    ...lossBlocks(report, texts),
    ...(report.fix ? fixBlocks(report.fix) : []),
    ...findingBlocks(report, texts),
    ...assumptionBlocks(report, texts),
    ...serverBlocks(report, texts),
    ...settingBlocks(report, texts),
    ...repeatBlocks(report, texts),
  ];
  const document: Document = { language: texts.language, title, date, picture, blocks };
  return { markdown: markdownOf(document), html: htmlOf(document) };
}

const tonesByUrgency: Readonly<Record<Urgency, Tone>> = {
  down: 'bad',
  unjudged: 'warning',
  risk: 'warning',
  hint: 'plain',
};
const tonesByLossEnd: Readonly<Record<LossEnd, Tone>> = {
  down: 'bad',
  lost: 'bad',
  back: 'warning',
  fine: 'good',
  unknown: 'plain',
};

const heading = (text: string): Block => ({ kind: 'heading', level: 2, text, mark: null });

const paragraph = (text: string, label = ''): Block => ({ kind: 'text', label, text });
const code = (text: string): Block => ({ kind: 'code', text });

/**
 * Returns a code block for each command. Where to run it is said above the block, so that the block can be
 * copied.
 */
const commandBlocks = (commands: readonly ReportCommand[]): readonly Block[] =>
  commands.flatMap(([where, line]) => [paragraph(`${where}:`), code(line)]);

const fixBlocks = (fix: ReportFix): readonly Block[] => [
  heading(fix.heading),
  paragraph(fix.summary),
  ...commandBlocks(fix.commands),
  ...fix.notes.map(([label, text]) => paragraph(text, label)),
];

function assumptionBlocks({ assumptions, notUsed }: ReportData, texts: ReportTexts): readonly Block[] {
  const columns = assumptions.some(({ ask }) => ask !== '') ? 3 : 2;
  const rows = assumptions.map(({ text, key, ask, is }) => [is ? `${text} (${texts[is]})` : text, key, ask]);
  return [
    heading(texts.assumptions),
    {
      kind: 'table',
      head: [texts.assumed, texts.key, texts.tells].slice(0, columns),
      rows: rows.map((row) => row.slice(0, columns)),
    },
    ...(notUsed.length > 0 ? [heading(texts.notUsed), ...notUsed.map((text) => paragraph(text))] : []),
  ];
}

const findingBlocks = ({ findings, noFindings }: ReportData, texts: ReportTexts): readonly Block[] => [
  heading(texts.findings(findings.length)),
  ...(findings.length === 0 ? [paragraph(noFindings)] : []),
  ...findings.flatMap(({ severity, title, cost, rule, todo, commands }): Block[] => [
    {
      kind: 'heading',
      level: 3,
      text: title,
      mark: { text: texts.severities[severity], tone: tonesByUrgency[severity] },
    },
    { kind: 'text', label: texts.cost, text: cost },
    { kind: 'text', label: texts.rule, text: rule },
    { kind: 'text', label: texts.todo, text: todo },
    ...commandBlocks(commands),
  ]),
];

const lossBlocks = ({ losses, lossNotes }: ReportData, texts: ReportTexts): readonly Block[] =>
  losses.length === 0
    ? []
    : [
        heading(texts.losses),
        {
          kind: 'table',
          head: [texts.loss, texts.result, texts.happens, texts.basis],
          rows: losses.map(({ end, what, happens, basis }) => [
            what,
            { text: texts.ends[end], tone: tonesByLossEnd[end] },
            happens,
            basis,
          ]),
        },
        ...lossNotes.map((text) => paragraph(text)),
      ];

/** Returns the table of servers, sorted by zone. An empty column is left out. */
function serverBlocks({ servers }: ReportData, texts: ReportTexts): readonly Block[] {
  const columns: readonly (readonly [string, (server: ReportServer) => string])[] = [
    [texts.zone, ({ zone }) => zone],
    [texts.host, ({ host }) => host],
    [texts.server, ({ name, isDead }) => (isDead ? `${name} (${texts.dead})` : name)],
    [texts.role, ({ role, master }) => (role === 'replica' ? texts.replicaOf(master) : texts[role])],
    [texts.address, ({ address }) => address],
    [texts.slots, ({ slots }) => slots],
  ];
  const used = columns.filter(([, textOf]) => servers.some((server) => textOf(server) !== ''));
  const sorted = servers.toSorted((a, b) => a.zone.localeCompare(b.zone, 'en', { numeric: true }));
  const rows = sorted.map((server) => used.map(([, textOf]) => textOf(server)));
  return rows.length === 0
    ? []
    : [heading(texts.servers), { kind: 'table', head: used.map(([name]) => name), rows }];
}

const settingBlocks = ({ settings }: ReportData, texts: ReportTexts): readonly Block[] => [
  heading(texts.settings),
  settings.length === 0
    ? { kind: 'text', label: '', text: texts.noSettings }
    : { kind: 'table', head: [texts.setting, texts.value], rows: settings },
];

const repeatBlocks = ({ version, command }: ReportData, texts: ReportTexts): readonly Block[] => [
  ...(command === '' ? [] : [heading(texts.repeat), paragraph(texts.saveText), code(command)]),
  paragraph(version, texts.version),
];
