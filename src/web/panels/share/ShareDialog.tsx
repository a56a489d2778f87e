// The Share dialog. It offers the run, as it was when the dialog opened, as a link, a file, a figure, and
// the formats of exportTable.ts.
import { useMemo, useState } from 'react';
import { sideLetters } from '../../../export/comparison/sides.ts';
import { clock } from '../../../i18n/index.ts';
import type { ShareDialogTexts } from '../../../i18n/texts/panels/shareDialog.ts';
import { takeAlongTextsOf } from '../../../i18n/lazy/takeAlong.ts';
import type { ExportName } from '../../../i18n/texts/panels/takeAlong.ts';
import { shareDialogTextsOf } from '../../../i18n/lazy/shareDialog.ts';
import { hasPrograms } from '../../../runs/privacy/privateNames.ts';
import type { Hidden } from '../../../runs/privacy/privateNames.ts';
import { isLessonLink } from '../../../runs/urls/query.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { titleIn } from '../../../runs/share/sharedView.ts';
import { withOwnEngine } from '../../../worker/page/ownEngine.ts';
import { beside, front, useStore } from '../../store/index.ts';
import { useComparisonTitle } from '../../store/runs/openRuns.ts';
import { ModalDialog } from '../../ui/dialogs/ModalDialog.tsx';
import { useIsServed } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';
import { CopyFeedback, useCopyState } from '../../ui/controls/copyFeedback.tsx';
import type { CopyState } from '../../ui/controls/copyFeedback.tsx';
import { useComparedWorldName } from '../worlds/comparedWorlds.tsx';
import { ExportSection } from './ExportSection.tsx';
import type { FormatChoice } from './ExportSection.tsx';
import type { ExportSource } from './exportTable.ts';
import { TitleField } from './TitleField.tsx';
import { LessonLink } from './LessonLink.tsx';
import { ShareLinkSection } from './ShareLinkSection.tsx';
import { openFile } from './openInput.ts';
import { anonymizeRun } from '../../store/connection/replay.ts';
import type { Replay } from '../../store/connection/replay.ts';
import { ShareRadioGroup, ShareSection } from './dialogControls.tsx';
import { ShareFigureSection } from './ShareFigureSection.tsx';
import { ServedCopyWarning } from './ServedCopyWarning.tsx';
import { saveRun } from './exportRun.ts';
import type { ExportedSide, SavedAs } from './exportRun.ts';
import { queryableRun } from './sides.ts';
import { useRunToShare } from './useRunToShare.ts';
import type { Original } from './useRunToShare.ts';
import { VerdictLink } from './VerdictLink.tsx';
import { Checkbox } from '../../ui/controls/inputs.tsx';

interface SectionProps {
  readonly run: SharedRun;
  readonly shared: Replay;
  readonly texts: ShareDialogTexts;
  readonly copying: CopyState;
}

/** The button that opens a file. The file input is hidden, and its label is styled as the button. */
function OpenFileButton({ label }: { readonly label: string }) {
  return (
    <label className="button">
      <input
        type="file"
        accept=".json,.txt,.md,application/json,text/plain,text/markdown"
        className="unseen"
        onChange={(event) => {
          const [file] = event.target.files ?? [];
          event.target.closest('dialog')?.close();
          if (file) void openFile(file);
        }}
      />
      <span>{label}</span>
    </label>
  );
}

/**
 * The section that saves or opens a run file. With `isFirst` it is the main way to share, and is not
 * collapsible.
 */
function FileSection({
  run,
  texts: { file },
  copying,
  isFirst = false,
}: SectionProps & { readonly isFirst?: boolean }) {
  const { tooLarge } = useWords().served.share;
  const [savedAs, setSavedAs] = useState<SavedAs>('whole');
  const { oneSide } = takeAlongTextsOf(useWords());
  const notice = { whole: null, oneBranch: file.oneBranch, oneSide, tooLarge }[savedAs];
  const [progress, setProgress] = useState<number | null>(null);
  const save = () =>
    saveRun(run, setProgress)
      .then(setSavedAs)
      .finally(() => setProgress(null));
  const content = (
    <>
      <div className="control-row">
        <button
          type="button"
          className={isFirst ? 'primary' : undefined}
          onClick={() => progress === null && copying.attempt(save)}
        >
          {file.save}
        </button>
        <OpenFileButton label={file.open} />
        {progress !== null && <progress value={progress} aria-label={file.saving} />}
      </div>
      <p className={notice ? 'notice' : 'muted'}>{notice ?? file.hint}</p>
    </>
  );
  return isFirst ? (
    <section className="share-part" aria-label={file.heading}>
      {content}
    </section>
  ) : (
    <ShareSection heading={file.heading}>{content}</ShareSection>
  );
}

interface LinkChoice {
  /** Whether the link leads to the lesson instead of the run. */
  readonly isLesson: boolean;
  readonly setLesson: (isLesson: boolean) => void;
}

/**
 * Holds the choice between a link to the lesson and one to the run. In a lesson, the default is the lesson,
 * unless the user has left a built-in one to experiment.
 */
function useLinkChoice(): LinkChoice {
  const lessonPlace = useStore(({ opened }) => opened?.world.lesson ?? null);
  const [isLesson, setLesson] = useState(
    lessonPlace !== null && (isLessonLink(lessonPlace.id) || !lessonPlace.isFree),
  );
  return { isLesson, setLesson };
}

function LessonOrRunLink({ isLesson, setLesson, ...sectionProps }: SectionProps & LinkChoice) {
  const lessonPlace = useStore(({ opened }) => opened?.world.lesson ?? null);
  const { what, lesson, run } = sectionProps.texts.lesson;
  if (!lessonPlace) return <ShareLinkSection {...sectionProps} />;
  return (
    <>
      <ShareRadioGroup
        legend={what}
        options={[
          [true, lesson],
          [false, run],
        ]}
        value={isLesson}
        onChange={setLesson}
      />
      {isLesson ? (
        <LessonLink id={lessonPlace.id} copying={sectionProps.copying} />
      ) : (
        <ShareLinkSection {...sectionProps} />
      )}
    </>
  );
}

interface ShareSectionsProps extends SectionProps {
  /** Whether passwords and the real names of a pasted deployment are included. */
  readonly isNamed: boolean;
  /** What has been replaced, or null. */
  readonly hidden: Hidden | null;
  readonly original: Original;
  /** Whether the page shows the verdict on a pasted deployment. */
  readonly hasVerdict: boolean;
  readonly isFileFirst: boolean;
  readonly link: LinkChoice;
  readonly format: FormatChoice;
}

/** Gathers what the exports are made from, for one side of a comparison. */
function useExportSource(props: ShareSectionsProps, side: 0 | 1): ExportSource {
  const { run, shared, hidden, original, copying } = props;
  const exported = useMemo((): ExportedSide => {
    const other = shared.run.beside;
    return other ? { ...(side === 0 ? shared : queryableRun(other)), letter: sideLetters[side] } : shared;
  }, [shared, side]);
  async function withPasswords(): Promise<ExportedSide> {
    if (!hidden) return exported;
    const kept = { ...original.kept, keepsPasswords: true };
    const own = await withOwnEngine((engine) => anonymizeRun(original.run, async () => engine, kept));
    return { ...queryableRun((side === 1 && own.beside) || own), letter: exported.letter };
  }
  return {
    run,
    side: exported,
    withPasswords,
    sideNames: [useComparedWorldName(front), useComparedWorldName(beside)],
    hidden,
    audit: original.audit,
    hasCommands: original.hasCommands,
    showsVerdict: useStore(({ verdict }) => verdict !== null),
    words: useWords(),
    copying,
  };
}

function ShareSections(props: ShareSectionsProps) {
  const { run, shared, texts, copying, isNamed, hasVerdict, isFileFirst, link, format } = props;
  const sectionProps = { run, shared, texts, copying };
  const [side, setSide] = useState<0 | 1>(0);
  const source = useExportSource(props, side);
  const { side: exported, sideNames, words } = source;
  return (
    <>
      {isFileFirst && <FileSection {...sectionProps} isFirst />}
      {hasVerdict ? (
        <VerdictLink run={run} isNamed={isNamed} copying={copying} />
      ) : (
        <LessonOrRunLink {...sectionProps} {...link} />
      )}
      {run.beside && (
        <ShareRadioGroup
          legend={takeAlongTextsOf(words).whichSide}
          options={([0, 1] as const).map((each) => [each, `${sideLetters[each]} · ${sideNames[each]}`])}
          value={side}
          onChange={setSide}
        />
      )}
      <ExportSection source={source} {...format} />
      <CopyFeedback copying={copying} />
      {!isFileFirst && <FileSection {...sectionProps} />}
      <ShareFigureSection
        key={side}
        run={exported.run}
        letter={exported.letter}
        isNamed={isNamed}
        isRecorded={isFileFirst}
        attempt={copying.attempt}
      />
    </>
  );
}

/** Returns a comparison with its present title, which can be typed while the dialog is open. */
function useTitled(run: SharedRun | undefined): SharedRun | undefined {
  const title = useComparisonTitle();
  const [first] = useState(title);
  return useMemo(
    () =>
      run && title !== first ? { ...run, view: { ...run.view, title: undefined, ...titleIn(title) } } : run,
    [run, title, first],
  );
}

export function ShareDialog() {
  const words = useWords();
  const texts = shareDialogTextsOf(words);
  const isServed = useIsServed();
  const copying = useCopyState();
  const [isNamed, setNamed] = useState(false);
  const { hidden, original, shared, ...servedProps } = useRunToShare(isNamed);
  const hasVerdict = useStore(({ verdict }) => verdict?.isPasted === true);
  const link = useLinkChoice();
  const [chosen, choose] = useState<ExportName | null>(null);
  const isRunLinked = !hasVerdict && !link.isLesson;
  const run = useTitled(shared?.run);
  const isRecorded = isServed || (run !== undefined && hasPrograms(run));
  const sectionProps = shared && run && { run, shared, texts, copying };
  return (
    <ModalDialog title={texts.title}>
      {isRecorded && <ServedCopyWarning run={run} {...servedProps} />}
      {!run && !isServed && <p>{texts.computing}</p>}
      {original?.run.beside && <TitleField />}
      {hidden && (
        <div className="share-part">
          <Checkbox label={texts.keep[hidden]} checked={isNamed} onChange={setNamed} />
          {!isNamed && (
            <p className="muted">
              {texts.replaced} {!original?.run.config.lab && texts.composeKeeps}
            </p>
          )}
        </div>
      )}
      {/* The key remounts the sections, so nothing with names stays while it is anonymized. */}
      {sectionProps && original && (
        <ShareSections
          key={`${isNamed}`}
          {...sectionProps}
          isNamed={isNamed}
          hidden={isNamed ? null : hidden}
          original={original}
          hasVerdict={hasVerdict}
          isFileFirst={isRecorded}
          link={link}
          format={{ chosen, choose }}
        />
      )}
      {run && isRunLinked && (
        <ShareSection heading={takeAlongTextsOf(words).identity}>
          <p className="muted">{texts.what(clock(run.at), run.timeline.length, run.seed)}</p>
          {run.hash && <p className="muted share-hash">{texts.hash(run.hash, run.rules)}</p>}
        </ShareSection>
      )}
    </ModalDialog>
  );
}
