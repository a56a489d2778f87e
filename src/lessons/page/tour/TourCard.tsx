// A tour step without a picture: Markdown text and tables, in which ✓ and – get labels for screen readers.
import type { Lesson } from '../../lesson.ts';
import { parseBlocks, parseLines } from '../step/markup.ts';
import { tableIn } from '../../format/table.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { renderLessonMarkup } from '../step/Prose.tsx';
import { TableHead } from '../../../web/ui/controls/TableHead.tsx';

const marks: Readonly<Record<string, 'yes' | 'no'>> = { '✓': 'yes', '–': 'no' };

function Cell({ text, lesson }: { readonly text: string; readonly lesson: Lesson }) {
  const { tour } = useWords();
  const mark = Object.hasOwn(marks, text) ? marks[text] : undefined;
  if (!mark) return renderLessonMarkup(parseLines([text], lesson).flat());
  return (
    <span role="img" aria-label={tour[mark]} data-mark={mark}>
      {text}
    </span>
  );
}

function Paragraph({ text, lesson }: { readonly text: string; readonly lesson: Lesson }) {
  const table = tableIn(text);
  if (!table) return renderLessonMarkup(parseBlocks([text], lesson));
  const cell = (each: string) => <Cell text={each} lesson={lesson} />;
  return (
    <table>
      <TableHead names={table.head.map((each) => cell(each))} />
      <tbody>
        {table.rows.map(([name = '', ...rest], row) => (
          <tr key={row}>
            <th scope="row">{cell(name)}</th>
            {rest.map((each, at) => (
              <td key={at}>{cell(each)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export const TourCard = ({ text, lesson }: { readonly text: readonly string[]; readonly lesson: Lesson }) => (
  <div className="lesson-card">
    {text
      .flatMap((passage) => passage.split('\n\n'))
      .map((each, at) => (
        <Paragraph key={at} text={each} lesson={lesson} />
      ))}
  </div>
);
