// The button that opens the catalogue, in the header and in Present.
import { presetNamed } from '../../../runs/scenarios/presets.ts';
import { topics } from '../../../runs/scenarios/topics.ts';
import { useStore } from '../../store/index.ts';
import { useDialogs } from '../dialogs/dialogs.tsx';
import { useIsServed } from '../run/runStatus.ts';
import { useWords } from '../words.tsx';

/** Returns the question of the topic whose main scenario is open, or else a name for the open run. */
function useRunTitle(): string {
  const words = useWords();
  const name = useStore(({ run }) => presetNamed(run?.preset ?? '')?.name);
  const isInLesson = useStore(({ opened }) => opened?.world.lesson !== undefined);
  const topic = topics.find(({ scenario }) => scenario === name);
  const isOnBoard = useStore(({ opened }) => opened?.world.design === 'board');
  if (useIsServed()) return 'hashslot serve';
  if (isOnBoard) return words.topics.designYourOwn;
  if (topic) return words.topics.questions[topic.name];
  if (name) return words.scenarios[name].title;
  return isInLesson ? words.labels.page.scenario : words.labels.own;
}

/**
 * The button that opens the catalogue, labelled with the open run's title. The header of a phone shows only
 * the word "Topics".
 */
export function CatalogueButton({ className }: { readonly className: string }) {
  const { topics: label } = useWords().labels.page;
  const { open } = useDialogs();
  const title = useRunTitle();
  return (
    <button
      type="button"
      className={`has-arrow ${className}`}
      aria-haspopup="dialog"
      aria-label={`${label}: ${title}`}
      onClick={() => open('worlds')}
    >
      <span className="wide-label">{title}</span>
      <span className="narrow-label">{label}</span>
    </button>
  );
}
