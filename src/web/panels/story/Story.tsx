// The Story panel: the run's chapters, oldest first. Earlier steps are collapsed, and steps still to come are
// grey.
import { useState } from 'react';
import type { ReactNode } from 'react';
import type { DroppedHistory } from '../../../story/chapters/droppedWrites.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { lazyComponent } from '../../ui/loading/lazyComponent.tsx';
import { useHasRealClients, useIsServed } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';
import { pauseAt } from '../time/seeking.ts';
import type { Chapter } from '../../../story/chapters/index.ts';
import type { StepForecast } from '../../../story/chapters/forecast.ts';
import { toneOfSummary } from '../../../story/chapters/kinds.ts';
import { chapterText } from '../../../story/chapters/text.ts';
import { useChapters, useUpcomingSteps } from './useChapters.ts';
import { useAwaitsPlay, useDroppedWrites, useOpeningText } from './useStoryExtras.ts';
import { useAutoScroll } from './useAutoScroll.ts';
import { isKeyChapter, setChapterText } from '../../../story/chapters/keyChapters.ts';
import { storyEntriesOf, foldOldSteps } from '../../../story/chapters/entries.ts';
import type { StoryEntry } from '../../../story/chapters/entries.ts';
import { JobStep } from './job/lazyJob.tsx';
import { KeyEventItem, SlotExplanation } from './KeyChapters.tsx';
import type { KeyView } from '../../../worker/key/keyView.ts';

const ProgramsSummary = lazyComponent(
  () => import('../served/ProgramList.tsx').then((module) => module.ProgramsSummary),
  null,
);

const Notes = lazyComponent(() => import('./Notes.tsx').then((module) => module.Notes));

/** The largest number of voters that are listed by name. More are only counted. */
const MAX_NAMED_VOTERS = 5;

/** Lists the masters that have voted and those that have not, while an election is open. */
function Votes({ summary }: Pick<Chapter, 'summary'>) {
  const texts = useWords().chapters;
  if (summary.type !== 'election' || summary.step !== 'asks') return null;
  const { yes, unanswered, need } = summary;
  if (yes.length + unanswered.length > MAX_NAMED_VOTERS) return <p>{texts.votes(yes.length, need)}</p>;
  return (
    <ul className="votes">
      {yes.map((name) => (
        <li key={name}>{texts.saidYes(name)}</li>
      ))}
      {unanswered.map((name) => (
        <li key={name} className="muted">
          {texts.notAnswered(name)}
        </li>
      ))}
    </ul>
  );
}

interface ChapterProps {
  readonly chapter: Chapter;
  readonly entry: StoryEntry;
  readonly isLast: boolean;
  /** The followed key, if this chapter should explain how its slot is computed. */
  readonly explains: KeyView | null;
  readonly dropped: readonly DroppedHistory[] | undefined;
  readonly onOpen: () => void;
}

function ChapterItem({ chapter, entry, isLast, explains, dropped, onOpen }: ChapterProps) {
  const { set, weight, term } = entry;
  const words = useWords();
  const [open, setOpen] = useState(false);
  const { summary, notes, at } = chapter;
  const text = set ? setChapterText(set, words) : chapterText(chapter, words);
  const title = term ? words.chapters.withTerm(text.title, term) : text.title;
  return (
    <li
      className={`chapter hs-tone-${toneOfSummary(summary)}`}
      data-chapter={summary.type}
      data-weight={weight}
      data-last={isLast}
    >
      {notes.length === 0 ? (
        <strong className="chapter-title">{title}</strong>
      ) : (
        <button
          type="button"
          className="bare chapter-title"
          aria-expanded={open}
          onClick={() => {
            setOpen(!open);
            onOpen();
          }}
        >
          {title}
        </button>
      )}
      <button type="button" className="bare chapter-time" onClick={() => pauseAt(at)}>
        {words.chapters.at(at)}
      </button>
      {text.line !== '' && <p>{text.line}</p>}
      {dropped?.map(({ node, note, writes, hasLock }) => (
        <p key={`${node} ${note}`} className="chapter-dropped">
          {words.labels.story.droppedWrites(node, writes, hasLock)}
        </p>
      ))}
      {explains !== null && <SlotExplanation of={explains} />}
      <Votes summary={summary} />
      {open && <Notes notes={notes} />}
    </li>
  );
}

function PausedItem({ chapters }: { readonly chapters: readonly Chapter[] }) {
  const { paused } = useWords().chapters;
  if (!useAwaitsPlay(chapters)) return null;
  return (
    <li className="chapter hs-tone-ink">
      <strong className="chapter-title">{paused}</strong>
    </li>
  );
}

function UpcomingStepItems({ coming: { ahead, never } }: { readonly coming: StepForecast }) {
  const texts = useWords().chapters;
  const text = never && texts.never[never.why](never);
  return (
    <>
      {ahead.map((step) => (
        <li key={step} className="chapter" data-ahead={step}>
          <span className="chapter-title">{texts.ahead[step]}</span>
        </li>
      ))}
      {text && (
        <li className="chapter hs-tone-failed" data-never={never.why}>
          <strong className="chapter-title">{text.title}</strong>
          {text.line !== '' && <p>{text.line}</p>}
        </li>
      )}
    </>
  );
}

/**
 * Returns the last chapter of the followed key's latest command. After a redirect that is the chapter of the
 * final reply, the only one that a small panel shows.
 */
function endOfKeyRequest(chapters: readonly Chapter[], view: KeyView): Chapter | undefined {
  const asked = chapters.findLast((each) => isKeyChapter(each, view));
  const command = asked?.notes[0];
  const isItsAnswer = ({ summary, notes: [note] }: Chapter): boolean =>
    summary.type === 'answered' && command !== undefined && note?.causes.includes(command.n) === true;
  return chapters.findLast(isItsAnswer) ?? asked;
}

interface AllStepsProps {
  /** The number of steps that are hidden while the list is collapsed. */
  readonly count: number;
  readonly isOpen: boolean;
  readonly onPress: () => void;
}

function ShowAllStepsButton({ count, isOpen, onPress }: AllStepsProps) {
  const texts = useWords().chapters;
  if (count === 0) return null;
  return (
    <button type="button" className="quiet all-steps" aria-expanded={isOpen} onClick={onPress}>
      {isOpen ? texts.fewerSteps : texts.moreSteps(count)}
    </button>
  );
}

interface StepItemsProps {
  readonly entries: readonly StoryEntry[];
  readonly render: (entry: StoryEntry, isLast: boolean) => ReactNode;
}

/** Renders the entries, with the latest job at its place among them. */
function StepItems({ entries, render }: StepItemsProps) {
  const [jobAt, setJobAt] = useState<number | null>(null);
  const jobIndex = entries.findLastIndex(({ of }) => of.at <= (jobAt ?? Infinity)) + 1;
  const isJobLast = jobAt !== null && jobIndex === entries.length;
  return entries
    .map((entry) => render(entry, entry === entries.at(-1) && !isJobLast))
    .toSpliced(jobIndex, 0, <JobStep key="job" isLast={isJobLast} onPlace={setJobAt} />);
}

/** Renders the list of chapters, and `children` after its last step. */
export function Story({ children }: { readonly children?: ReactNode }) {
  const { labels } = useWords();
  const chapters = useChapters();
  const coming = useUpcomingSteps(chapters);
  const start = useOpeningText(chapters, coming);
  const dropped = useDroppedWrites(chapters);
  const story = useAutoScroll();
  const view = useRunState((state) => state.keyView);
  const isServed = useIsServed();
  const hasPrograms = useHasRealClients();
  const notes = useRunState((state) => state.notes);
  const [showsAll, showAll] = useState(false);
  const [opened, setOpened] = useState<readonly string[]>([]);
  if (!coming) return <div ref={story} />;
  const explained = view && endOfKeyRequest(chapters, view);
  const all = storyEntriesOf(chapters, view, notes);
  const few = foldOldSteps(all, new Set([...opened, ...dropped.keys()]));
  const renderEntry = (entry: StoryEntry, isLast: boolean) => {
    const { key, of } = entry;
    return 'summary' in of ? (
      <ChapterItem
        key={key}
        chapter={of}
        entry={entry}
        isLast={isLast}
        explains={of === explained ? view : null}
        dropped={dropped.get(key)}
        onOpen={() => setOpened([...opened, key])}
      />
    ) : (
      <KeyEventItem key={key} fate={of} of={view?.key ?? ''} group={entry.group} isLast={isLast} />
    );
  };
  return (
    <div ref={story}>
      <h2 className="unseen">{labels.tabs.story}</h2>
      {(isServed || hasPrograms) && <ProgramsSummary />}
      <ShowAllStepsButton
        count={all.length - few.length}
        isOpen={showsAll}
        onPress={() => showAll(!showsAll)}
      />
      <ol className="chapters" id="story">
        {start && (
          <li className="chapter hs-tone-agreed" data-last={chapters.length === 0}>
            <strong className="chapter-title">{start.title}</strong>
            <p>{start.line}</p>
          </li>
        )}
        <StepItems entries={showsAll ? all : few} render={renderEntry} />
        <PausedItem chapters={chapters} />
        <UpcomingStepItems coming={coming} />
      </ol>
      {children}
    </div>
  );
}
