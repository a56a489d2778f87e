// The fields of the teacher's dialog: the class roster, the status of custom lessons, and the lesson link to
// give out.
import { useId, useState } from 'react';
import { loadedLessons } from '../../lazyLessons.ts';
import { plainText } from '../../format/markdown.ts';
import type { NumberRange } from '../../class/roster.ts';
import { isMistake } from '../../../runs/transcript/index.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { ShareSection } from '../../../web/panels/share/dialogControls.tsx';
import { CopyFeedback, useCopyState } from '../../../web/ui/controls/copyFeedback.tsx';
import { LessonLink } from '../../../web/panels/share/LessonLink.tsx';
import type { CustomLessons } from './teacherInputs.ts';
import { classTextsOf } from '../../../i18n/lazy/class.ts';

export type TextFieldState = readonly [value: string, set: (value: string) => void];

interface FieldProps {
  readonly label: string;
  readonly text: TextFieldState;
  /** The number of rows of a text area. If absent, the field is a one-line input. */
  readonly rows?: number;
  readonly help?: string;
  readonly isWrong?: boolean;
}

export function TeacherField({ label, text: [value, set], rows, help, isWrong = false }: FieldProps) {
  const id = useId();
  const commonProps = {
    id,
    value,
    spellCheck: false,
    'aria-invalid': isWrong,
    'aria-describedby': help && `${id}-help`,
  };
  return (
    <div className="handed-field">
      <label htmlFor={id}>{label}</label>
      {rows ? (
        <textarea {...commonProps} rows={rows} onChange={(event) => set(event.target.value)} />
      ) : (
        <input {...commonProps} size={10} autoComplete="off" onChange={(event) => set(event.target.value)} />
      )}
      {help && (
        <p id={`${id}-help`} className={isWrong ? 'refused' : 'muted'}>
          {help}
        </p>
      )}
    </div>
  );
}

/**
 * Parses a range of student numbers, such as `1-30`. Returns null for empty text, and undefined for invalid
 * text.
 */
export function parseStudentNumberRange(text: string): NumberRange | null | undefined {
  const plain = text.normalize('NFKC').trim();
  const [, first = '', last = ''] = /^(\d{1,9})\s*(?:\.{2,3}|[-–~])\s*(\d{1,9})$/.exec(plain) ?? [];
  if (plain === '') return null;
  return last !== '' && Number(first) <= Number(last)
    ? { first: Number(first), last: Number(last) }
    : undefined;
}

export function RosterSection({
  range,
  names,
}: {
  readonly range: TextFieldState;
  readonly names: TextFieldState;
}) {
  const { handed } = classTextsOf(useWords());
  const isWrong = parseStudentNumberRange(range[0]) === undefined;
  return (
    <ShareSection heading={handed.list}>
      <TeacherField
        label={handed.numbers}
        text={range}
        isWrong={isWrong}
        help={isWrong ? handed.wrongNumbers : handed.numbersHelp}
      />
      <TeacherField label={handed.names} text={names} rows={4} help={handed.namesHelp} />
    </ShareSection>
  );
}

/**
 * Says how many students and which custom lessons were read, or what is wrong. It is outside the collapsible
 * sections, because a dropped file changes it.
 */
export function ImportStatus({
  own: { lessons, error },
  students,
}: {
  readonly own: CustomLessons;
  readonly students: number;
}) {
  const { share } = useWords();
  const classTexts = classTextsOf(useWords());
  const { namesFound, ownFound, ownWrong } = classTexts.handed;
  const errorText = error && (isMistake(error) ? ownWrong(error.line, error.message) : share.why(error));
  const found = lessons.map(({ title }) => ownFound(plainText(title)));
  return (
    <p role="status" className={error ? 'refused' : 'muted'}>
      {errorText ?? [...(students > 0 ? [namesFound(students)] : []), ...found].join(' · ')}
    </p>
  );
}

/** The section in which the teacher picks a lesson and copies its link for the class. */
export function GiveLessonSection({ own }: { readonly own: CustomLessons }) {
  const { language } = useWords();
  const classTexts = classTextsOf(useWords());
  const copying = useCopyState();
  const id = useId();
  const [selected, setSelected] = useState('');
  const choices = [
    ...own.lessons.flatMap((lesson, i) => (own.links[i] ? [[own.links[i], lesson] as const] : [])),
    ...[...loadedLessons(language)].filter(([, { isTour }]) => !isTour),
  ];
  const [chosen = ''] = choices.find(([name]) => name === selected) ?? choices[0] ?? [];
  return (
    <ShareSection heading={classTexts.handed.give}>
      <div className="handed-field">
        <label htmlFor={id}>{classTexts.handed.lesson}</label>
        <select id={id} value={chosen} onChange={(event) => setSelected(event.target.value)}>
          {choices.map(([name, { title }], i) => (
            <option key={i} value={name}>
              {plainText(title)}
            </option>
          ))}
        </select>
      </div>
      <LessonLink id={chosen} copying={copying} />
      <CopyFeedback copying={copying} />
    </ShareSection>
  );
}
