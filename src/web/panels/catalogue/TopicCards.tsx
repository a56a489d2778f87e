// The catalogue's cards: one for each topic, with its lessons, puzzles and variants.
import { ArrowUpRight } from 'lucide-react';
import type { ReactNode } from 'react';
import type { PresetName } from '../../../i18n/index.ts';
import { contentsOf } from '../../../i18n/formatting/topicContents.ts';
import { isLabScenario } from '../../../runs/scenarios/index.ts';
import { articlePath, topics } from '../../../runs/scenarios/topics.ts';
import type { Topic } from '../../../runs/scenarios/topics.ts';
import { useStore } from '../../store/index.ts';
import { useHasArticles } from '../../ui/controls/SiteLinks.tsx';
import { useWords } from '../../ui/words.tsx';
import type { LessonLists } from '../../../lessons/page/lazy.ts';
import { openScenario } from '../act/openScenario.ts';
import { size, useThumbnailUrl } from './useThumbnailUrl.ts';
import { Fold } from '../../ui/controls/Fold.tsx';

export function ScenarioButton({
  name,
  children,
}: {
  readonly name: PresetName;
  readonly children: ReactNode;
}) {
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

function TopicCard({ topic, lessons }: { readonly topic: Topic; readonly lessons: LessonLists }) {
  const { topics: texts, scenarios, language } = useWords();
  const pictureOf = useThumbnailUrl();
  const hasArticles = useHasArticles();
  const hasTerminal = useStore(({ presenting }) => !presenting);
  const { name, scenario, variants, article } = topic;
  const isCurrent = useStore(({ run }) => [scenario, ...variants].some((each) => each === run?.preset));
  return (
    <li className="topic" data-current={isCurrent}>
      <ScenarioButton name={scenario}>
        <img src={pictureOf(name)} alt="" {...size} />
        {texts.questions[name]}
      </ScenarioButton>
      <Fold
        className="topic-more"
        title={
          <>
            {contentsOf(topic, texts)}
            <lessons.TopicProgress topic={topic} />
          </>
        }
        onToggle={(details) => details.scrollIntoView({ block: 'nearest' })}
      >
        <ul className="lesson-items">
          <lessons.TopicItems topic={topic} />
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
                {texts.article} <ArrowUpRight />
              </a>
            </li>
          )}
        </ul>
      </Fold>
    </li>
  );
}

export function TopicCards({ lessons }: { readonly lessons: LessonLists }) {
  return (
    <ul className="topics">
      {topics.map((topic) => (
        <TopicCard key={topic.name} topic={topic} lessons={lessons} />
      ))}
    </ul>
  );
}
