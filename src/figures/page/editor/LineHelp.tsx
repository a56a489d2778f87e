// The panel below the editor's text field: lists the mistake or the warnings, and explains the line at the
// cursor.
import type { Cursor, EditorProblem } from './codeMirror.ts';
import { helpForLine } from './completion.ts';
import { useEditorTexts } from './editorContext.ts';

interface Props {
  readonly cursor: Cursor | null;
  readonly hasMarks: boolean;
  readonly problems: readonly EditorProblem[];
  readonly onProblem: (problem: EditorProblem) => void;
}

/** The most problems that are listed. The rest are still underlined in the text. */
const MAX_LISTED_PROBLEMS = 20;

export function LineHelp({ cursor, hasMarks, problems, onProblem }: Props) {
  const texts = useEditorTexts();
  const help = cursor && helpForLine(cursor.text, cursor.column, cursor, texts.syntax);
  return (
    <div className="line-help">
      <div className="problems" role="status">
        {problems.slice(0, MAX_LISTED_PROBLEMS).map((problem) => (
          <button
            key={`${problem.line} ${problem.message}`}
            type="button"
            data-severity={problem.severity}
            onClick={() => onProblem(problem)}
          >
            <b>{problem.severity === 'error' ? texts.mistakeIn(problem.line) : texts.warning}</b>{' '}
            {problem.message}
          </button>
        ))}
      </div>
      <p>
        {help && <code>{help.code}</code>}{' '}
        {help?.meaning ?? (cursor?.isFirst ? texts.firstLine : texts.nextLine)}
      </p>
      <p className="muted">{hasMarks ? texts.howTo : texts.howToMark}</p>
    </div>
  );
}
