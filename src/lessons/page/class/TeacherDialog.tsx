// The teacher's dialog, at `?class`. The teacher pastes the links that a class has handed in, and sees the
// result of each.
import { useCallback, useMemo, useState } from 'react';
import { tableOfExport } from '../../class/chats.ts';
import { readStudents } from '../../class/classList.ts';
import { readList } from '../../class/pasted.ts';
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import { ModalDialog } from '../../../web/ui/dialogs/ModalDialog.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { ShareSection } from '../../../web/panels/share/dialogControls.tsx';
import { DeviceLinks } from './DeviceLinks.tsx';
import {
  RosterSection,
  TeacherField,
  GiveLessonSection,
  ImportStatus,
  parseStudentNumberRange,
} from './TeacherFields.tsx';
import { readTeacherFile, useDroppedFiles, useSessionText, useCustomLessons } from './teacherInputs.ts';
import { useGrading } from './useGrading.ts';
import { ClassResults } from './ClassResults.tsx';
import { classTextsOf } from '../../../i18n/lazy/class.ts';
import { addStyles } from '../../../web/ui/loading/addStyles.ts';
import styles from './class.css?inline';

addStyles(styles);

interface FilesProps {
  readonly setList: (change: (before: string) => string) => void;
  readonly setLesson: (text: string) => void;
  readonly setNames: (text: string) => void;
}

/**
 * Takes chosen or dropped files, and fills the matching field: links, a lesson or student names. Links are
 * appended to those already there.
 */
function FileImport({ setList, setLesson, setNames }: FilesProps) {
  const { share } = useWords();
  const classTexts = classTextsOf(useWords());
  const [refused, setRefused] = useState<readonly [string, ShareRefusal] | null>(null);
  const importFiles = useCallback(
    (files: readonly File[]) => {
      setRefused(null);
      const readAll = async () => {
        for (const file of files) {
          const parsed = await readTeacherFile(file);
          if ('why' in parsed) setRefused([file.name, parsed]);
          else if ('lesson' in parsed) setLesson(parsed.lesson);
          else if ('names' in parsed) setNames(parsed.names);
          else setList((before) => `${before}\n\n${listText(parsed.list)}`.trimStart());
        }
      };
      void readAll();
    },
    [setList, setLesson, setNames],
  );
  useDroppedFiles(importFiles);
  return (
    <>
      <label className="button">
        <input
          type="file"
          multiple
          className="unseen"
          onChange={({ target }) => {
            importFiles([...(target.files ?? [])]);
            target.value = ''; // so that the same file can be chosen again
          }}
        />
        <span>{classTexts.handed.openFiles}</span>
      </label>
      {refused && <p className="refused" role="alert">{`${refused[0]}: ${share.why(refused[1])}`}</p>}
    </>
  );
}

/**
 * Converts a chat export to plain text. Slack exports one JSON file for each day, and two of them joined
 * would not be valid JSON.
 */
const listText = (text: string): string => tableOfExport(text) ?? text;

const withLinks = (text: string, links: readonly string[]): string =>
  [text, ...links.filter((link) => !text.includes(link))].join('\n').trimStart();

/**
 * A ref callback that scrolls the results into view. After the links stored on this device are added, the
 * results are below fields that the teacher has not used.
 */
const scrollToResults = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'start' });

function GradingForm() {
  const { handed } = classTextsOf(useWords());
  const [text, setText] = useSessionText('links');
  const [range, setRange] = useSessionText('numbers');
  const [names, setNames] = useSessionText('names');
  const [lessonText, setLessonText] = useSessionText('lesson');
  const list = useMemo(() => readList(text), [text]);
  const roster = useMemo(
    () => ({ numbers: parseStudentNumberRange(range) ?? null, students: readStudents(names) }),
    [range, names],
  );
  const own = useCustomLessons(lessonText);
  const { rows, hasFailed } = useGrading(list.links, own.lessons);
  const [isAdded, setAdded] = useState(false);
  const addDeviceLinks = (links: readonly string[], lessons: readonly string[]): void => {
    setAdded(true);
    setText((before) => withLinks(before, links));
    if (lessonText.trim() === '') setLessonText(lessons.join('\n'));
  };
  const count = list.links.length;
  return (
    <div className="handed" onInput={() => setAdded(false)}>
      <p>{handed.lead}</p>
      <TeacherField label={handed.links} text={[text, setText]} rows={5} />
      <div className="control-row handed-bar">
        <FileImport setList={setText} setLesson={setLessonText} setNames={setNames} />
        <ImportStatus own={own} students={roster.students.length} />
      </div>
      <DeviceLinks add={addDeviceLinks} />
      <RosterSection range={[range, setRange]} names={[names, setNames]} />
      <ShareSection heading={handed.own}>
        <TeacherField
          label={handed.ownField}
          text={[lessonText, setLessonText]}
          rows={4}
          isWrong={own.error !== null}
        />
      </ShareSection>
      <p
        role="status"
        ref={isAdded && rows.length > 0 && rows.length === count ? scrollToResults : undefined}
      >
        {hasFailed
          ? handed.failed
          : count > 0
            ? handed.progress(rows.length, count)
            : text.trim() !== '' && handed.none}
      </p>
      {rows.length > 0 && <ClassResults rows={rows} list={list} roster={roster} own={own.lessons} />}
      <GiveLessonSection own={own} />
    </div>
  );
}

export function TeacherDialog() {
  const { title } = classTextsOf(useWords()).handed;
  return (
    <ModalDialog wide title={title}>
      <GradingForm />
    </ModalDialog>
  );
}
