// The result of an audit for a person: the verdict first, then a section for each kind of detail. Boundary: layout only.
import { findings as words } from '../../../i18n/en/findings';
import { yours } from '../../../i18n/en/yours';
import { noFindingsText } from '../../../i18n/findings';
import { stepsOf } from '../../../i18n/sentences';
import { ignoredInShort, printStep } from '../reported/remarks';
import type { Report } from './report';

type Lines = readonly string[];

const MOST_UNREAD = 20;
const CONTRADICTION =
  'Some lines contradict earlier ones, and were not used. If the texts are of different times, give only the newest.';

const indent = (lines: Lines): Lines => lines.flatMap((line) => (line === '' ? [] : `  ${line}`));
const section = (title: string, lines: Lines): Lines =>
  lines.length > 0 ? ['', title, ...indent(lines)] : [];

/** `script` is the file in which the fix is saved. */
export function printReport(report: Report, script: string | undefined): string {
  const { verdict, ignored, unread, refused } = report;
  const losses = section('Losses', lossLines(report));
  const findings = section('Findings', findingLines(report));
  const isIncident = report.findings.some(({ severity }) => severity === 'down');
  return [
    `${verdict.title}.`,
    verdict.text,
    ...(unread.some(({ why }) => why === 'twice') ? [CONTRADICTION] : []),
    yours.rules(report.rules),
    ...section('Sentinels', sentinelLines(report)),
    ...(isIncident ? [...findings, ...losses] : [...losses, ...findings]),
    ...section('Fix', fixLines(report, script)),
    ...section('Assumptions (change one with --assume KEY=VALUE)', assumptionLines(report)),
    ...section('Ignored', ignoredInShort(ignored)),
    ...section(
      'Not read',
      [
        ...unread.slice(0, MOST_UNREAD).map(({ place, why }) => `${place}: ${yours.why[why]}`),
        unread.length > MOST_UNREAD ? `${unread.length - MOST_UNREAD} more lines; --json lists them` : '',
        ...refused.map((refusal) => `The server refused ${refusal}`),
      ].filter(Boolean),
    ),
    '',
  ].join('\n');
}

/** Their names are in none of the texts. */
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

function adviceLines(advice: string): Lines {
  const steps = stepsOf(advice);
  return steps.length > 1 ? steps.map((step) => `- ${step}`) : steps;
}

function findingLines({ findings, placed, verdict }: Report): Lines {
  if (findings.length === 0) return [noFindingsText(words, placed)];
  const once = (text: string): string => (verdict.text.includes(text) ? '' : text);
  return findings.flatMap(({ label, title, text, todo, commands }) => [
    `${label}: ${title}`,
    ...indent([once(text), ...adviceLines(once(todo)), ...indent(commands.map(printStep))]),
  ]);
}

function fixLines(
  { fix: { text, commands, stillFatal, missing } }: Report,
  script: string | undefined,
): Lines {
  const saved =
    script === undefined ? '--script FILE saves these commands as a script.' : `To apply it: sh ${script}`;
  return [
    text,
    ...commands.flatMap((command, i) => [`${i + 1}. ${printStep(command)}`, `   ${command.text}`]),
    stillFatal.length > 0 ? `${words.fix.stillFatal}: ${stillFatal.join('; ')}.` : '',
    ...missing,
    commands.length > 0 ? saved : '',
  ];
}

/** The trials of an audit have no workload and no restarts. */
const unused: Lines = ['rate', 'lag-ms', 'restart-ms'];

function assumptionLines({ assumptions }: Report): Lines {
  const weightOf = ({ guess, decides, answered }: Report['assumptions'][number]): number =>
    answered ? 0 : 2 * Number(decides) + Number(guess);
  return assumptions
    .filter(({ key }) => !unused.includes(key))
    .toSorted((a, b) => weightOf(b) - weightOf(a))
    .flatMap((one) => {
      const { key, text, allowed, ask, answered, decides, guess } = one;
      const line = `${text}${allowed === null || text.includes(key) ? '' : ` [${key}]`}${answered ? ' You have set this.' : ''}`;
      if (weightOf(one) === 0) return [line];
      const weight = decides ? `This ${guess ? 'guess ' : ''}can change the result.` : 'This is a guess.';
      return [line, `  ${weight}${ask ? ` Add the output of ${printStep(ask)}` : ''}`];
    });
}
