// The story of the logs in the result of an audit, as data and for a person. Source: audit/SPEC.md, Logs.
// Boundary: a line is named by its place and never shown whole, since it may contain a secret.
import {
  formatLogDay,
  buildLogDiagram,
  logTexts,
  formatStoryCaveats,
  formatEventSentence,
  formatOutcomeText,
  formatLogTime,
  formatOutcomeTitle,
} from '../logs/index.ts';
import type { QuotedLine, LogDiagramRow, LogStory } from '../logs/index.ts';
import type { Gate } from './gate.ts';

const texts = logTexts.en;
const MAX_ROWS = 200;
const MAX_PLACES = 5;
const MAX_NAME_LENGTH = 9;

const placeOf = ({ source, number }: QuotedLine): string => `${source}:${number}`;
const stamp = (at: number): string => `${formatLogDay(at)}T${formatLogTime(at)}`;
/**
 * Returns the events that have a time, on which programs rely. A refused setting may have none, and is
 * reported by its outcome.
 */
const timedIn = ({ events }: LogStory) => events.filter(({ at }) => formatLogTime(at) !== '');

export const logsOf = (story: LogStory) => ({
  open: story.isOpen,
  outcomes: story.outcomes.map((one) => ({
    type: one.kind,
    title: formatOutcomeTitle(one, texts),
    text: formatOutcomeText(one, texts),
    names: one.names,
  })),
  remarks: formatStoryCaveats(story, texts),
  processes: story.processes.map(({ name, role, port, hasLog }) => ({ name, role, port, hasLog })),
  events: timedIn(story).map((event) => ({
    type: event.kind,
    time: stamp(event.at),
    until: stamp(event.until),
    count: event.count,
    by: event.by,
    about: event.about,
    cause: event.cause,
    text: formatEventSentence(event, texts),
    scenario: event.scenario,
    places: event.lines.map(placeOf),
  })),
  lines: story.lineCount,
  unknown: { count: story.unknownCount, places: story.unknown.map(placeOf) },
});

/**
 * Sets exit code 3 if the logs end in trouble and nothing has failed otherwise. Nothing says whether the logs
 * or the output are newer.
 */
export function besideLogs(gate: Gate, story: LogStory | null): Gate {
  if (!story?.isOpen || gate.exitCode === 1) return gate;
  const gap = `the logs end in trouble: ${formatOutcomeTitle(story.outcomes[0], texts)}. If that is over, leave them out.`;
  return { ...gate, exitCode: 3, notJudged: [gap, ...gate.notJudged] };
}

function lanesOf({ dots, tips, span, states }: LogDiagramRow, pitch: number): string {
  const cells = states.flatMap((state) => (state === 'dead' ? ':' : '|').padEnd(pitch).split(''));
  if (span) cells.fill('-', span[0] * pitch, span[1] * pitch + 1);
  for (const { lane, way } of tips) cells[lane * pitch] = way > 0 ? '>' : '<';
  for (const lane of dots) cells[lane * pitch] = 'o';
  return cells.join('');
}

/**
 * Shortens long names for column headings. Each keeps the first of these that is unique: its part before a
 * dot, its end, its start. Otherwise it stays whole.
 */
export function headsOf(names: readonly string[]): string[] {
  const endOf = (name: string): string =>
    name.length > MAX_NAME_LENGTH ? `…${name.slice(1 - MAX_NAME_LENGTH)}` : name;
  const cuts = [
    (name: string) => endOf(/^[a-z][^.]*/i.exec(name)?.[0] ?? name),
    endOf,
    (name: string) => `${name.slice(0, MAX_NAME_LENGTH - 1)}…`,
  ];
  return names.map((name) => {
    const cut = cuts.find((one) => names.every((other) => other === name || one(other) !== one(name)));
    return cut && name.length > MAX_NAME_LENGTH ? cut(name) : name;
  });
}

function eventLines(story: LogStory): string[] {
  const { lanes, rows, omitted } = buildLogDiagram(story, MAX_ROWS);
  const names = headsOf(lanes.map(({ name }) => name));
  const pitch = Math.max(2, ...names.map(({ length }) => length)) + 1;
  const heads = names.map((name) => name.padEnd(pitch)).join('');
  return [
    ...(omitted > 0 ? [`${texts.omitted(omitted)} --json has all.`] : []),
    ...rows.flatMap((row, i) => {
      const { event } = row;
      const isNewDay = i === 0 || formatLogDay(event.at) !== formatLogDay(rows[i - 1]?.event.at ?? 0);
      const place = event.lines[0] ? ` [${placeOf(event.lines[0])}]` : '';
      return [
        ...(isNewDay ? [`${formatLogDay(event.at).padEnd(10)}    ${heads}`.trimEnd()] : []),
        `${formatLogTime(event.at).padEnd(12)}  ${lanesOf(row, pitch)}${formatEventSentence(event, texts)}${place}`,
      ];
    }),
  ];
}

export function printLogs(story: LogStory): string {
  const { outcomes, unknown, unknownCount, lineCount } = story;
  const places = unknown.slice(0, MAX_PLACES).map(placeOf).join(', ');
  const paragraphs = [
    ...outcomes.map((one) => [`${formatOutcomeTitle(one, texts)}.`, formatOutcomeText(one, texts)]),
    formatStoryCaveats(story, texts),
    eventLines(story),
    unknownCount > 0 ? [`${texts.unknown(unknownCount, lineCount)}, such as ${places}.`] : [],
  ];
  const printed = paragraphs.map((lines) => lines.filter(Boolean).join('\n')).filter(Boolean);
  return `${printed.join('\n\n')}\n`;
}
