// The three places that show the latest job: a step of the story, the phone's line, and a row in a figure.
import { useEffect, useLayoutEffect, useState } from 'react';
import type { ReactNode } from 'react';
import { focusNextSteps, focusStage, isKeyboardFocus } from '../../../ui/keyboard/focus.ts';
import { useWords } from '../../../ui/words.tsx';
import { useJob } from './useJob.ts';
import type { Job } from './useJob.ts';
import { addStyles } from '../../../ui/loading/addStyles.ts';
import styles from './job.css?inline';

addStyles(styles);

const tones = { running: 'suspected', done: 'agreed', stopped: 'suspected', failed: 'failed' } as const;

/** Renders a command line that wraps only between words, never at the hyphen of an option. */
const WrappingCommand = ({ line }: { readonly line: string }) => (
  <code>{line.split(/(\s+)/).map((word, at) => (at % 2 === 0 ? <span key={at}>{word}</span> : word))}</code>
);

const bringIntoView = (element: HTMLElement | null): void => {
  if (element?.closest('#story')) element.scrollIntoView({ block: 'nearest' }); // a figure must not scroll its host
};

function Announcement({ text }: { readonly text: string }) {
  const [announced, announce] = useState('');
  useEffect(() => {
    const timer = setTimeout(announce, 100, text); // a live region announces only changes
    return () => clearTimeout(timer);
  }, [text]);
  return (
    <span className="unseen" aria-live="polite">
      {announced}
    </span>
  );
}

function JobDetails({ job }: { readonly job: Job }) {
  const texts = useWords().gestures;
  const [isOpen, setOpen] = useState(false);
  const { title, spokenTitle = title, remarks, share, commandsIntro, commands, stop, finish } = job;
  const stopAndFocus = () => {
    stop?.();
    if (!isKeyboardFocus() || !focusNextSteps()) focusStage();
  };
  return (
    <section className="progress" aria-label={texts.progress}>
      <strong>{title}</strong>
      {share !== undefined && <progress aria-label={texts.progress} value={share} />}
      {remarks.length > 0 && <p>{remarks.join(' ')}</p>}
      <div className="job-buttons">
        {stop && (
          <button type="button" onClick={stopAndFocus}>
            {texts.stop}
          </button>
        )}
        {finish && (
          <button type="button" onClick={finish.run}>
            {finish.label}
          </button>
        )}
        <button type="button" className="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {texts.commands}
        </button>
      </div>
      {isOpen && (
        <div
          ref={bringIntoView}
          className="job-commands"
          role="group"
          aria-label={texts.commands}
          // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard scrolls what has the focus
          tabIndex={0}
        >
          {commandsIntro && <p>{commandsIntro}</p>}
          {commands.map((line, at) => (
            <WrappingCommand key={at} line={line} />
          ))}
        </div>
      )}
      <Announcement text={[spokenTitle, ...remarks].join(' ')} />
    </section>
  );
}

export interface JobStepProps {
  readonly isLast: boolean;
  /**
   * Called with the virtual time (µs) at which the `Job` is listed in the story, or null if there is no job.
   * The time is Infinity while the job runs or can be finished, which keeps its buttons in sight.
   */
  readonly onPlace: (at: number | null) => void;
}

export function JobStep({ isLast, onPlace }: JobStepProps) {
  const job = useJob();
  const at = job && (job.finish ? Infinity : (job.endedAt ?? Infinity));
  useLayoutEffect(() => {
    onPlace(at);
    return () => onPlace(null);
  }, [at, onPlace]);
  return (
    job && (
      <li className={`chapter hs-tone-${tones[job.state]}`} data-chapter="job" data-last={isLast}>
        <JobDetails key={job.key} job={job} />
      </li>
    )
  );
}

export function JobLine({ children }: { readonly children: ReactNode }) {
  const job = useJob();
  if (job?.state !== 'running') return children;
  return (
    <span className="job-line">
      {job.title}
      {job.share !== undefined && <progress aria-hidden="true" value={job.share} />}
    </span>
  );
}

export function FigureJob() {
  const job = useJob();
  return job && <JobDetails key={job.key} job={job} />;
}
