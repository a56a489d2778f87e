// What a study prints in the end: a table for people, one for a spreadsheet, or a JSON line.
// Boundary: texts only. runs/study/summary.ts computes the numbers, file.ts the line of each run.
import { appMeasures } from '../../../runs/study/outcome.ts';
import type { Metric, Summary } from '../../../runs/study/summary.ts';
import { summarise } from '../../../runs/study/summary.ts';
import type { Config } from '../../../engine/index.ts';
import type { Version } from '../../../engine/versions/index.ts';
import { isMistake, parseTranscript } from '../../../runs/transcript/index.ts';
import { deploymentAfter } from '../../../runs/timeline/growth.ts';
import { toCsv } from '../../../runs/csv/csv.ts';
import { SERVICE_BY_CLIENTS_SINCE } from '../../../runs/share/rules.ts';
import { isDefault, namesOf, versionsOfScript } from '../versions.ts';
import type { Failure } from './limit.ts';
import { releaseLabel, hasSameRules } from './plan.ts';
import type { Block, FinishedStudyRun, Study } from './plan.ts';

interface Row extends Pick<Block, 'setting' | 'load'> {
  readonly summary: Summary;
  /**
   * The Redis versions in the transcript. Empty if it cannot be read, and in a study of rules 3 or less,
   * which is printed as it was.
   */
  readonly versions: readonly Version[];
  /** In how many runs the time to agreement is `never`, and what that means. Null if in none. */
  readonly unagreed: string | null;
}

function versionsIn(transcript: string): readonly Version[] {
  const script = parseTranscript(transcript);
  return isMistake(script) ? [] : versionsOfScript(script);
}

/**
 * What a run without agreement looks like in each deployment: the opposite of what runs/study/observe.ts
 * waits for.
 */
const disagreements: Readonly<Record<Config['deployment'], string>> = {
  cluster:
    'running nodes named different owners, one had cluster_state:fail, or a slot had no running master',
  sentinel: 'no master or several were running, or a sentinel followed another server',
  replication: "the clients' master was not running",
  standalone: "the clients' master was not running",
};

function unagreedIn(transcript: string, done: readonly FinishedStudyRun[]): string | null {
  const times = done.filter(({ agreement }) => agreement === null).length;
  const script = times === 0 ? null : parseTranscript(transcript);
  if (script === null || isMistake(script)) return null;
  const deployment = script.lines
    .flatMap(({ statement }) => (statement && 'action' in statement ? statement.action : []))
    .reduce(deploymentAfter, script.world.config.deployment);
  return `${runs(times)}: ${disagreements[deployment]}`;
}

const isBeforeVersions = (by: string): boolean => /\brules [1-3]$/.test(by);

export const rowsOf = ({ blocks, by }: Study, done: readonly FinishedStudyRun[]): readonly Row[] =>
  blocks.flatMap(({ setting, load, transcript }, block): readonly Row[] => {
    const own = done.filter((one) => one.block === block);
    const summary = summarise(own);
    if (!summary) return [];
    if (isBeforeVersions(by)) return [{ setting, load, summary, versions: [], unagreed: null }];
    return [
      { setting, load, summary, versions: versionsIn(transcript), unagreed: unagreedIn(transcript, own) },
    ];
  });

const number = new Intl.NumberFormat('en');
const seconds = (us: number | null): string => (us === null ? 'never' : `${(us / 1_000_000).toFixed(3)} s`);
const count = (value: number | null): string => (value === null ? 'never' : number.format(value));
const runs = (value: number): string => `${number.format(value)} run${value === 1 ? '' : 's'}`;

const FIRST = 28;
const OTHERS = 11;

/** How many runs there are, under which seeds. */
export function sizeOf(study: Study, done: readonly FinishedStudyRun[]): string {
  const last = study.firstSeed + study.runs - 1;
  const each = study.blocks.length > 1 ? ' for each setting' : '';
  const wanted = study.runs * study.blocks.length;
  const part = done.length < wanted ? `; ${number.format(done.length)} of ${runs(wanted)} are done` : '';
  return `${runs(study.runs)}${each}, seeds ${study.firstSeed} to ${last}${part}`;
}

/** Returns the warning lines for results that another version has computed; none for this version's. */
export function versionLabel({ by }: Study): readonly string[] {
  if (hasSameRules(by)) return [];
  const isByMasters = Number(/rules (\d+)/.exec(by)?.[1]) < SERVICE_BY_CLIENTS_SINCE;
  return [
    `Computed by ${by}. This is ${releaseLabel}, which may give other results.`,
    ...(isByMasters
      ? [
          'That version counted the time without a working master, not the time in which clients could not write.',
        ]
      : []),
  ];
}

/**
 * Returns lines on what the count of lost writes assumes. They go with JSON and CSV, which always have that
 * count.
 */
export function loadLabel({ blocks }: Study): readonly string[] {
  const lines = blocks.flatMap(({ load }) => {
    if (load === undefined) return [];
    return load === null
      ? 'This trial cannot lose writes, so their count says nothing.'
      : `Lost writes assume ${load}.`;
  });
  return [...new Set(lines)];
}

export function printTable(study: Study, done: readonly FinishedStudyRun[]): string {
  const rows = rowsOf(study, done);
  return [
    sizeOf(study, done),
    '',
    lineOf('', columns.slice(0, -1), 'seed'),
    ...rows.flatMap((row) => [...(row.setting === '' ? [] : [row.setting]), ...linesOf(row)]),
    ...(hasSameRules(study.by) ? [] : ['', ...versionLabel(study)]),
    '',
  ].join('\n');
}

function linesOf(row: Row): readonly string[] {
  return [
    ...cellsOf(row).map(([name, ...cells]) => lineOf(`  ${name}`, cells.slice(0, -1), cells.at(-1) ?? '')),
    ...endingsOf(row).map(([name, text]) => `${`  ${name}`.padEnd(FIRST)}  ${text}`),
  ];
}

const appLabels = {
  failed: { name: 'app requests failed', unit: 'requests' },
  databaseQueries: { name: 'database queries', unit: 'queries' },
  ordersLost: { name: 'orders lost', unit: 'orders' },
  ordersDoubled: { name: 'orders placed twice', unit: 'orders' },
} as const;

/** Returns the name, the unit and the metric of each measure of the application that a summary has. */
const appRowsOf = ({ app }: Summary) =>
  appMeasures.flatMap((measure) => {
    const metric = app?.[measure];
    return metric ? { ...appLabels[measure], metric } : [];
  });

/** The column headings of a metric, after its name. */
export const columns = ['median', '10 %', '90 %', 'worst', 'seed'] as const;

/** Returns the table's cells for each metric, its name first. */
export function cellsOf({ summary, load }: Row): readonly (readonly [string, ...string[]])[] {
  const { outage, readOutage, lost, keysLost, agreement } = summary;
  const cells = (name: string, metric: Metric, print: (value: number | null) => string) => {
    const values = [metric.median, metric.low, metric.high, metric.worst].map(print);
    return [name, ...values, metric.worst === 0 ? '' : String(metric.seed)] as const;
  };
  return [
    cells('time without service', outage, seconds),
    ...(readOutage ? [cells('time without reads', readOutage, seconds)] : []),
    ...(load === null ? [] : [cells('acknowledged writes lost', lost, count)]),
    ...(keysLost ? [cells('initial keys lost', keysLost, count)] : []),
    ...appRowsOf(summary).map(({ name, metric }) => cells(name, metric, count)),
    cells('time to agreement', agreement, seconds),
  ];
}

/** How runs ended, what the count of lost writes assumes, and whose rules held, by name. */
export const endingsOf = ({
  summary,
  load,
  versions,
  unagreed,
}: Row): readonly (readonly [name: string, text: string])[] => [
  ['elected', electedText(summary)],
  ...(summary.stuck === 0 ? [] : [['without service at the end', runs(summary.stuck)] as const]),
  ...(unagreed ? [['no agreement at the end', unagreed] as const] : []),
  ...(load ? [['lost writes assume', load] as const] : []),
  ...(versions.length > 0 ? [['rules of', namesOf(versions)] as const] : []),
];

const lineOf = (name: string, cells: readonly string[], seed: string): string =>
  `${name.padEnd(FIRST)}${cells.map((cell) => cell.padStart(OTHERS)).join('')}  ${seed.padStart(10)}`.trimEnd();

function electedText({ elected, nobody }: Summary): string {
  const servers = Object.entries(elected).map(([name, times]) => `${name} in ${runs(times)}`);
  return [...servers, ...(nobody === 0 ? [] : [`nobody in ${runs(nobody)}`])].join(', ');
}

const COLUMNS = 'setting,figure,unit,median,10 %,90 %,worst,seed,runs';

export function printCsv(study: Study, done: readonly FinishedStudyRun[]): string {
  const rows = rowsOf(study, done);
  const namesVersions = rows.some(({ versions }) => !isDefault(versions));
  const lines = rows.flatMap(({ setting, summary, versions }) => {
    const { outage, readOutage, lost, keysLost, agreement, elected, nobody, stuck } = summary;
    const line = (name: string, unit: string, { median, low, high, worst, seed }: Metric) => {
      const values = [median, low, high, worst].map((value) =>
        value === null ? 'never' : unit === 's' ? value / 1_000_000 : value,
      );
      return [setting, name, unit, ...values, seed, summary.runs];
    };
    const runsWith = (name: string, times: number) => [setting, name, 'runs', '', '', '', '', '', times];
    return [
      line('time without service', 's', outage),
      ...(readOutage ? [line('time without reads', 's', readOutage)] : []),
      line('acknowledged writes lost', 'writes', lost),
      ...(keysLost ? [line('initial keys lost', 'keys', keysLost)] : []),
      ...appRowsOf(summary).map(({ name, unit, metric }) => line(name, unit, metric)),
      line('time to agreement', 's', agreement),
      ...Object.entries(elected).map(([name, times]) => runsWith(`elected ${name}`, times)),
      runsWith('elected nobody', nobody),
      runsWith('without service at the end', stuck),
      ...(namesVersions ? [runsWith(`rules of ${namesOf(versions)}`, summary.runs)] : []),
    ];
  });
  return toCsv([COLUMNS.split(','), ...lines]);
}

/** The last line of --json. Times are in microseconds; null stands for never. */
export function printEnd(study: Study, done: readonly FinishedStudyRun[], failure: Failure | null): string {
  const { firstSeed, runs: wanted } = study;
  const blocks = rowsOf(study, done).map(({ setting, summary: { typical: _, ...summary } }) => ({
    ...(setting !== '' && { setting }),
    ...summary,
  }));
  const versions = [...new Set(study.blocks.flatMap(({ transcript }) => versionsIn(transcript)))];
  const failed = failure && {
    limit: failure.limit,
    runs: failure.runs,
    seed: failure.worst.seed,
    transcript: failure.transcript,
  };
  return `${JSON.stringify({ runs: wanted, firstSeed, done: done.length, blocks, versions, ...(!hasSameRules(study.by) && { by: study.by }), ...(failed && { failed }) })}\n`;
}

/** The worst run below the table. Its first line is a comment, so that the rest can be run as it is. */
export function printFailure(
  { blocks }: Study,
  { limit, runs: matching, worst, transcript }: Failure,
): string {
  const { block, outage, writesLost, keysLost } = worst;
  const keys = keysLost === undefined ? '' : `, ${count(keysLost)} initial keys lost`;
  const writes = blocks[block]?.load === null ? '' : `, ${count(writesLost)} acknowledged writes lost`;
  return [
    `# ${limit} in ${runs(matching)}. The worst is seed ${worst.seed}:`,
    `# ${outage === null ? 'never served again' : `${seconds(outage)} without service`}${writes}${keys}`,
    transcript.trimEnd(),
    '',
  ].join('\n');
}
