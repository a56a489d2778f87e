// The catalogue of the scenario dialog and the Learn page: a card for each topic, and below them all lessons
// in course order.
import { useState } from 'react';
import type { ReactNode } from 'react';
import type { PresetName } from '../../../i18n';
import { contentsOf } from '../../../i18n/topicContents';
import { grouped } from '../../../lessons/order';
import { isLabScenario } from '../../../runs/share/scenarios';
import { articlePath, topics } from '../../../runs/share/topics';
import type { Topic } from '../../../runs/share/topics';
import { useStore } from '../../store';
import { useHasArticles } from '../../ui/SiteLinks';
import { useWords } from '../../ui/words';
import { LessonItem, LessonEntryLink, useLessonEntries } from './lessonLinks';
import type { LessonWithProgress } from './lessonLinks';
import { openScenario } from '../act/openScenario';
import { size, useThumbnailUrl } from '../catalogue/useThumbnailUrl';

function ScenarioButton({ name, children }: { readonly name: PresetName; readonly children: ReactNode }) {
  const isChosen = useStore(({ run }) => run?.preset === name);
  return (
    <button
      type="button"
      data-scenario={name}
      aria-current={isChosen}
      onClick={({ currentTarget }) => {
        openScenario(name);
        currentTarget.closest('dialog')?.close(); // returns the focus
      }}
    >
      {children}
    </button>
  );
}

function TopicCard({
  topic,
  lessons,
}: {
  readonly topic: Topic;
  readonly lessons: readonly LessonWithProgress[];
}) {
  const { topics: texts, scenarios, language } = useWords();
  const pictureOf = useThumbnailUrl();
  const hasArticles = useHasArticles();
  const [isOpen, setOpen] = useState(false);
  const hasTerminal = useStore(({ presenting }) => !presenting);
  const { name, scenario, variants, article } = topic;
  const topicLessons = lessons.filter((entry) => topic.lessons.includes(entry.name));
  const doneCount = topicLessons.filter(({ steps }) => steps.every(Boolean)).length;
  return (
    <li className="topic" data-open={isOpen}>
      <ScenarioButton name={scenario}>
        <img src={pictureOf(name)} alt="" {...size} />
        {texts.questions[name]}
      </ScenarioButton>
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>
          {contentsOf(topic, texts)}
          {doneCount > 0 && ` · ✓ ${doneCount}/${topicLessons.length}`}
        </summary>
        <ul className="lesson-items">
          {topicLessons.map((entry) => (
            <LessonItem key={entry.name} entry={entry} />
          ))}
          {variants
            .filter((variant) => hasTerminal || !isLabScenario(variant))
            .map((variant) => (
              <li key={variant}>
                <ScenarioButton name={variant}>
                  {scenarios[variant].title} <small>{scenarios[variant].summary}</small>
                </ScenarioButton>
              </li>
            ))}
          {article !== undefined && hasArticles && (
            <li>
              <a href={articlePath(article, language)} target="_blank">
                {texts.article} <span aria-hidden="true">↗</span>
              </a>
            </li>
          )}
        </ul>
      </details>
    </li>
  );
}

/**
 * The catalogue. `children` are shown beside the buttons for the tour and the first scenario. With
 * `isInCourse`, the list in course order starts expanded.
 */
export function TopicCatalogue({
  children,
  isInCourse = false,
}: {
  readonly children?: ReactNode;
  readonly isInCourse?: boolean;
}) {
  const { topics: texts, scenarios, learn } = useWords();
  const lessons = useLessonEntries();
  const tour = lessons.find(({ lesson }) => lesson.isTour);
  return (
    <div className="catalogue">
      <div className="catalogue-start">
        {tour && <LessonEntryLink entry={tour}>{texts.tour}</LessonEntryLink>}
        <ScenarioButton name="grow">{scenarios.grow.title}</ScenarioButton>
        {children}
      </div>
      <ul className="topics">
        {topics.map((topic) => (
          <TopicCard key={topic.name} topic={topic} lessons={lessons} />
        ))}
      </ul>
      <details className="course-order" open={isInCourse}>
        <summary>{texts.course}</summary>
        <div className="lessons">
          {grouped(lessons).map(({ group, entries }) => (
            <section key={group}>
              <h2>{learn.groups[group]}</h2>
              <ol className="lesson-items">
                {entries.map((entry) => (
                  <LessonItem key={entry.name} entry={entry} />
                ))}
              </ol>
            </section>
          ))}
        </div>
      </details>
    </div>
  );
}
