// The catalogue: the one dialog that leads to every scenario, lesson and puzzle. It also has the choice of
// version, and links for teachers and to the written pages.
import { useEffect } from 'react';
import { importDesignEntrances } from '../../../design/page/lazy.ts';
import type { LessonLists } from '../../../lessons/page/lazy.ts';
import { lazyImport, loadFailureReporter, useStore } from '../../store/index.ts';
import { ModalDialog } from '../../ui/dialogs/ModalDialog.tsx';
import { SiteLinks } from '../../ui/controls/SiteLinks.tsx';
import { useDialogs } from '../../ui/dialogs/dialogs.tsx';
import type { DialogName } from '../../ui/dialogs/dialogs.tsx';
import { useWords } from '../../ui/words.tsx';
import { VersionChoice } from '../worlds/VersionChoice.tsx';
import { ScenarioButton, TopicCards } from './TopicCards.tsx';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './catalogue.css?inline';

addStyles(styles);

interface LessonsProps {
  readonly lessons: LessonLists;
}

/** Closes the dialog natively, which returns the focus to the button that opened it. */
const closeCatalogue = (): void => document.querySelector<HTMLDialogElement>('dialog.worlds')?.close();

/**
 * A button that replaces the catalogue with another dialog. When that dialog closes, the focus returns to the
 * button that opened the catalogue.
 */
function DialogButton(props: {
  readonly name: DialogName;
  readonly label: string;
  readonly isLink?: boolean;
}) {
  const { open } = useDialogs();
  const onClick = () => {
    closeCatalogue();
    open(props.name);
  };
  return (
    <button type="button" className={props.isLink ? 'link' : undefined} onClick={onClick}>
      {props.label}
    </button>
  );
}

function BoardButton({
  entrance,
  label,
}: {
  readonly entrance: 'designStage' | 'compareSentinelAndCluster';
  readonly label: string;
}) {
  async function open(): Promise<void> {
    const entrances = await lazyImport(importDesignEntrances, loadFailureReporter('part'));
    closeCatalogue();
    await entrances[entrance]();
  }
  return (
    <button type="button" onClick={() => void open()}>
      {label}
    </button>
  );
}

function StartRow({ lessons }: LessonsProps) {
  const { topics, scenarios } = useWords();
  return (
    <div className="control-row catalogue-start">
      <lessons.StartLinks closeCatalogue={closeCatalogue} />
      <ScenarioButton name="grow">{scenarios.grow.title}</ScenarioButton>
      <BoardButton entrance="designStage" label={topics.designYourOwn} />
      <BoardButton entrance="compareSentinelAndCluster" label={topics.sentinelOrCluster} />
      <VersionChoice />
    </div>
  );
}

export function CatalogueDialog({ lessons }: LessonsProps) {
  const { topics } = useWords();
  const learn = learnTextsOf(useWords());
  const isPresenting = useStore(({ presenting }) => presenting);
  useEffect(() => {
    addEventListener('popstate', closeCatalogue); // it would hide the page that Back leads to
    return () => removeEventListener('popstate', closeCatalogue);
  }, []);
  return (
    <ModalDialog title={topics.title} className="worlds">
      <div className="catalogue">
        <lessons.UnknownLesson />
        <StartRow lessons={lessons} />
        <TopicCards lessons={lessons} />
        <div className="catalogue-foot">
          <lessons.CourseOrder />
          <ul className="site-links">
            <li>
              <DialogButton name="class" label={learn.forTeachers} isLink />
            </li>
            {!isPresenting && <SiteLinks />}
          </ul>
        </div>
      </div>
    </ModalDialog>
  );
}
