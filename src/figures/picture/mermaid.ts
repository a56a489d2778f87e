// A sequence diagram as Mermaid text. Source: https://mermaid.js.org/syntax/sequenceDiagram.html
// Boundary: Mermaid has no thick lines and no slanted arrows, so roles are only told by events, and a delay by its label.
import type { Catalogue, HeadlineText } from '../../i18n/index.ts';
import { sequenceTextsOf } from '../../i18n/lazy/sequence.ts';
import { withRepeatCount } from '../../scene/sequence/lanes.ts';
import { arrowLabelOf, formatRowTime } from '../../scene/sequence/sequence.ts';
import type { ArrowRow } from '../../scene/sequence/rows.ts';
import type { Sequence } from '../../scene/sequence/sequence.ts';
import { paragraphOf } from './surround.ts';

const arrows = { arrived: '->>', underWay: '--)', lost: '-x' } as const;

/** Escapes a text for Mermaid: all that it or HTML could take for syntax becomes an entity code. */
function escaped(text: string): string {
  const isKeyword = /wrap:|style|classDef/.test(text);
  const special = isKeyword ? /[^\p{L}\p{N} .,]/gu : /[^\p{L}\p{N} .,:?!()'"×…’–/_-]/gu;
  return text.replaceAll(special, (letter) => `#${letter.codePointAt(0)};`) || '#32;';
}

/** Returns an arrow with its command or redirect in full. The count of a group's arrow stays behind it. */
function withWholeText(arrow: ArrowRow): ArrowRow {
  const { says } = arrow.messages[0];
  if (says.type !== 'command' && says.type !== 'redirect') return arrow;
  const text = says.type === 'command' ? says.wholeText : `${says.wholeText} (${says.node})`;
  return withRepeatCount({ ...arrow, text });
}

/** The time between a command's arrival and its reply from which the command counts as blocked. */
const BLOCKED_US = 100_000;

/** Returns a reply's arrow with the time for which its command was blocked, since Mermaid has no time axis. */
function withBlockedTime(arrow: ArrowRow, above: Sequence['rows'], words: Catalogue): ArrowRow {
  const [{ at, from, to, says }] = arrow.messages;
  if (says.type !== 'reply') return arrow;
  const command = above
    .flatMap((row) => (row.type === 'arrow' ? row.messages : []))
    .findLast((message) => message.from === to && message.to === from);
  const blocked = at - (command?.arrived?.at ?? at);
  return blocked >= BLOCKED_US
    ? { ...arrow, text: `${arrow.text} (${sequenceTextsOf(words).waits.later(words.length(blocked))})` }
    : arrow;
}

export function mermaidOf({ lanes, rows }: Sequence, said: HeadlineText, words: Catalogue): string {
  const idOf = (lane: string): string => `p${lanes.findIndex(({ id }) => id === lane) + 1}`;
  const everyone = lanes.length > 1 ? `p1,p${lanes.length}` : 'p1';
  const lines = rows.map((row, i) => {
    if (row.type === 'arrow') {
      const label = arrowLabelOf(withBlockedTime(withWholeText(row), rows.slice(0, i), words), words);
      return `${idOf(row.from)}${arrows[row.fate]}${idOf(row.to)}: ${escaped(label)}`;
    }
    const text = row.type === 'wait' ? row.text : `${formatRowTime(row.at, words)}: ${row.text}`;
    return `Note over ${row.type === 'event' ? idOf(row.lane) : everyone}: ${escaped(text)}`;
  });
  const participants = lanes.map(({ id, label }) => `participant ${idOf(id)} as ${escaped(label)}`);
  const body = [
    ...(lanes.length > 0 ? participants : ['participant p1 as Redis']),
    ...lines,
    `Note over ${everyone}: ${escaped(paragraphOf(said.headline, said.line))}`,
  ];
  return `sequenceDiagram\n${body.map((line) => `    ${line}\n`).join('')}`;
}
