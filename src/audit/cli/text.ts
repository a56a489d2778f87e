// The result of an audit for a person: the verdict first, then a section for each kind of detail. Boundary: layout only.
import { findings as words } from '../texts/en/findings.ts';
import { yours } from '../texts/en/panel.ts';
import { noFindingsText } from '../texts/findings.ts';
import { stepsOf } from '../../i18n/formatting/sentences.ts';
import { ignoredInShort, printStep } from './reported/remarks.ts';
import type { Report } from './report.ts';
import { VERSIONS_FILE } from './versions.ts';

type Lines = readonly string[];

const MAX_UNREAD_LINES = 20;
const CONTRADICTION =
  'Some lines contradict earlier ones, and were not used. If the texts are of different times, give only the newest.';

const indent = (lines: Lines): Lines => lines.flatMap((line) => (line === '' ? [] : `  ${line}`));
const section = (title: string, lines: Lines): Lines =>
  lines.length > 0 ? ['', title, ...indent(lines)] : [];

/** Formats a report as text. `howToApply` says how to run the script of the fix, if it is saved. */
export function printReport(report: Report, howToApply: Lines | undefined): string {
  const { verdict, ignored, unread, refused } = report;
  const losses = section('Losses', lossLines(report));
  const findings = section('Findings', findingLines(report));
  const isIncident = report.findings.some(({ severity }) => severity === 'down');
  return [
    `${verdict.title}.`,
    verdict.text,
    ...(unread.some(({ why }) => why === 'twice') ? [CONTRADICTION] : []),
    rulesLine(report),
    ...section('Sentinels', sentinelLines(report)),
    ...(isIncident ? [...findings, ...losses] : [...losses, ...findings]),
    ...section('Fix', fixLines(report, howToApply)),
    ...section('Assumptions (change one with --assume KEY=VALUE)', assumptionLines(report)),
    ...section('Ignored', ignoredInShort(ignored)),
    ...section(
      'Not read',
      [
        ...unread.slice(0, MAX_UNREAD_LINES).map(({ place, why }) => `${place}: ${yours.why[why]}`),
        unread.length > MAX_UNREAD_LINES
          ? `${unread.length - MAX_UNREAD_LINES} more lines; --json lists them`
          : '',
        ...refused.map((refusal) => `The server refused ${refusal}`),
      ].filter(Boolean),
    ),
    '',
  ].join('\n');
}

function rulesLine({ rules, assumptions }: Report): string {
  const { servers = [] } = assumptions.find(({ key, decides }) => key === 'version' && decides) ?? {};
  if (servers.length === 0) return yours.rules(rules);
  const who = servers.length === 1 ? servers[0] : `${servers.length} servers`;
  return `${yours.rules(rules)} The version of ${who} is only assumed, which can change the result: see Assumptions.`;
}

/** Lists the sentinels with their addresses, since their names are in none of the user's texts. */
function sentinelLines({ servers }: Report): Lines {
  const sentinels = servers.filter(({ role }) => role === 'sentinel');
  const unnamed = sentinels.flatMap(({ name, ip }) => (ip ? [] : name));
  const isAsked = unnamed.length === 1 && sentinels.length > 1;
  const why = isAsked ? '; usually the one that you asked, since it does not list itself' : '';
  return [
    ...sentinels.flatMap(({ name, ip, port }) => (ip ? `${name}  ${ip}:${port}` : [])),
    ...(unnamed.length > 0 ? [`${unnamed.join(', ')}  no address in the text${why}`] : []),
  ];
}

function lossLines({ losses }: Report): Lines {
  const width = Math.max(0, ...losses.map(({ end }) => yours.endings[end].length)) + 2;
  const runs = Math.max(0, ...losses.map((loss) => loss.runs));
  return [
    ...losses.flatMap(({ end, title, text, reason }) => [
      `${yours.endings[end].padEnd(width)}${title}: ${text}`,
      ...(end === 'down' || end === 'lost' ? [' '.repeat(width) + reason] : []),
    ]),
    ...(runs > 0
      ? [`Times are from ${runs} simulated ${runs === 1 ? 'crash' : 'crashes'} each. ${yours.splitVotes}`]
      : []),
  ];
}

/**
 * Splits advice into the lines before and after the commands. `afterwards` is its end, which goes below them.
 */
function adviceLines(advice: string, afterwards: string): { readonly before: Lines; readonly after: Lines } {
  const steps = stepsOf(advice);
  const cut = advice.length - afterwards.length;
  if (steps.length === 1)
    return advice === ''
      ? { before: [], after: [] }
      : { before: [advice.slice(0, cut).trim()], after: [afterwards] };
  const lines = steps.map((step) => `- ${step}`);
  const count = steps.filter((_, i) => steps.slice(0, i + 1).join(' ').length <= cut).length;
  return { before: lines.slice(0, count), after: lines.slice(count) };
}

function findingLines({ findings, placed, verdict }: Report): Lines {
  if (findings.length === 0) return [noFindingsText(words, placed)];
  const once = (text: string): string => (verdict.text.includes(text) ? '' : text);
  return findings.flatMap(({ label, title, text, todo, afterwards, commands }) => {
    const advice = adviceLines(once(todo), commands.length > 0 ? afterwards : '');
    return [
      `${label}: ${title}`,
      ...indent([once(text), ...advice.before, ...indent(commands.map(printStep)), ...advice.after]),
    ];
  });
}

function fixLines(
  { fix: { text, commands, stillFatal, missing } }: Report,
  howToApply: Lines = ['--script FILE saves these commands as a script.'],
): Lines {
  return [
    text,
    ...commands.flatMap((command, i) => [`${i + 1}. ${printStep(command)}`, `   ${command.text}`]),
    stillFatal.length > 0 ? `${words.fix.stillFatal}: ${stillFatal.join('; ')}.` : '',
    ...missing,
    ...(commands.length > 0 ? howToApply : []),
  ];
}

/** The assumptions that are not shown, since an audit's trials have no workload and no restarts. */
const unused: Lines = ['rate', 'lag-ms', 'restart-ms'];

function assumptionLines({ assumptions }: Report): Lines {
  const weightOf = ({ guess, decides, answered }: Report['assumptions'][number]): number =>
    answered ? 0 : 2 * Number(decides) + Number(guess);
  return assumptions
    .filter(({ key }) => !unused.includes(key))
    .toSorted((a, b) => weightOf(b) - weightOf(a))
    .flatMap((one) => {
      const { key, text, allowed, ask, shell, answered, decides, guess } = one;
      const line = `${text}${allowed === null || text.includes(key) ? '' : ` [${key}]`}${answered ? ' You have set this.' : ''}`;
      if (weightOf(one) === 0) return [line];
      const weight = decides ? `This ${guess ? 'guess ' : ''}can change the result.` : 'This is a guess.';
      if (shell.length > 0)
        return [
          line,
          `  ${weight} Hashslot asks no other server by itself. Run this, then add ${VERSIONS_FILE} to the arguments of the audit:`,
          ...indent(indent(shell)),
        ];
      return [line, `  ${weight}${ask ? ` Add the output of ${printStep(ask)}` : ''}`];
    });
}
