// A report about a deployment: what is wrong, what each loss would do, and how to run it again. As Markdown and as a page.
// Boundary: arranges texts that the caller has; document.ts is what both forms are made of, and facts.ts helps to fill it.
import type { ReportTexts } from '../i18n/report';
import type { End } from '../analysis/study/effect';
import type { Severity } from '../analysis/topology/findings';
import type { Block, Document, Tone } from './document';
import { htmlOf } from './html';
import { markdownOf } from './markdown';

export interface ReportData {
  readonly title: string;
  /** As the reader writes it. */
  readonly date: string;
  /** Left out if it is not safe. Only the page has it. */
  readonly picture: { readonly svg: string; readonly description: string } | null;
  readonly findings: readonly ReportFinding[];
  readonly losses: readonly ReportLoss[];
  readonly servers: readonly ReportServer[];
  /** Those that are not the defaults. */
  readonly settings: readonly (readonly [name: string, value: string])[];
  readonly version: string;
  /** Of the runs behind the metrics, such as 0–199; '' if there were none. */
  readonly seeds: string;
  /** The command that repeats the runs. */
  readonly command: string;
}

export interface ReportFinding {
  readonly severity: Severity;
  readonly title: string;
  readonly cost: string;
  readonly rule: string;
  readonly todo: string;
  readonly commands: readonly string[];
}

export interface ReportLoss {
  readonly end: End;
  readonly what: string;
  /** With its metrics. */
  readonly happens: string;
  /** How many runs, or which rule. */
  readonly basis: string;
}

export interface ReportServer {
  readonly name: string;
  /** '' without zones. */
  readonly zone: string;
  readonly role: 'master' | 'replica' | 'sentinel';
  /** The server that a replica copies, else ''. */
  readonly master: string;
  readonly address: string;
  readonly slots: string;
}

export function reportOf(
  report: ReportData,
  texts: ReportTexts,
): { readonly markdown: string; readonly html: string } {
  const { title, date, picture } = report;
  const blocks = [
    ...findingsOf(report, texts),
    ...lossesOf(report, texts),
    ...serversOf(report, texts),
    ...settingsOf(report, texts),
    ...repeatOf(report, texts),
  ];
  const document: Document = { language: texts.language, title, date, picture, blocks };
  return { markdown: markdownOf(document), html: htmlOf(document) };
}

const severe: Readonly<Record<Severity, Tone>> = { down: 'bad', risk: 'warning', hint: 'plain' };
const ending: Readonly<Record<End, Tone>> = { down: 'bad', back: 'warning', fine: 'good' };

const heading = (text: string): Block => ({ kind: 'heading', level: 2, text, mark: null });

const findingsOf = ({ findings }: ReportData, texts: ReportTexts): readonly Block[] => [
  heading(texts.findings(findings.length)),
  ...(findings.length === 0 ? [{ kind: 'text', label: '', text: texts.noFindings } as const] : []),
  ...findings.flatMap(({ severity, title, cost, rule, todo, commands }): Block[] => [
    {
      kind: 'heading',
      level: 3,
      text: title,
      mark: { text: texts.severities[severity], tone: severe[severity] },
    },
    { kind: 'text', label: texts.cost, text: cost },
    { kind: 'text', label: texts.rule, text: rule },
    { kind: 'text', label: texts.todo, text: todo },
    ...(commands.length > 0 ? [{ kind: 'code', text: commands.join('\n') } as const] : []),
  ]),
];

const lossesOf = ({ losses }: ReportData, texts: ReportTexts): readonly Block[] =>
  losses.length === 0
    ? []
    : [
        heading(texts.losses),
        {
          kind: 'table',
          head: [texts.loss, texts.result, texts.happens, texts.basis],
          rows: losses.map(({ end, what, happens, basis }) => [
            what,
            { text: texts.ends[end], tone: ending[end] },
            happens,
            basis,
          ]),
        },
      ];

/** Zone by zone. An empty column is left out. */
function serversOf({ servers }: ReportData, texts: ReportTexts): readonly Block[] {
  const columns: readonly (readonly [string, (server: ReportServer) => string])[] = [
    [texts.zone, ({ zone }) => zone],
    [texts.server, ({ name }) => name],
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

const settingsOf = ({ settings }: ReportData, texts: ReportTexts): readonly Block[] => [
  heading(texts.settings),
  settings.length === 0
    ? { kind: 'text', label: '', text: texts.noSettings }
    : { kind: 'table', head: [texts.setting, texts.value], rows: settings },
];

const repeatOf = ({ version, seeds, command }: ReportData, texts: ReportTexts): readonly Block[] => [
  heading(texts.repeat),
  { kind: 'code', text: command },
  { kind: 'text', label: texts.version, text: version },
  ...(seeds === '' ? [] : [{ kind: 'text', label: texts.seeds, text: seeds } as const]),
];
