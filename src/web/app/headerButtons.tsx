// The header's buttons that open the catalogue and the Share dialog. On a phone, two of them move into the
// menu.
import { presetNamed } from '../../runs/share/presets';
import { useStore } from '../store';
import { useDialogs } from '../ui/dialogs';
import { useIsServed } from '../ui/runStatus';
import { useWords } from '../ui/words';

/** The button that opens the catalogue of scenarios. Its label is the name of the current one. */
export function CatalogueButton() {
  const { labels, scenarios, slotless } = useWords();
  const { open } = useDialogs();
  const preset = useStore((state) => state.run?.preset ?? null);
  const name = presetNamed(preset ?? '')?.name;
  const inLesson = useStore(({ opened }) => opened?.world.lesson !== undefined);
  const isServed = useIsServed();
  const title = isServed
    ? 'hashslot serve'
    : name
      ? scenarios[name].title
      : inLesson
        ? labels.page.scenario
        : labels.own;
  return (
    <button
      type="button"
      className="plain world-door"
      aria-haspopup="dialog"
      aria-label={slotless.labels.choose(title)}
      onClick={() => open('worlds')}
    >
      {title} <span aria-hidden="true">▾</span>
    </button>
  );
}

/**
 * An invisible button that opens the catalogue on a phone. It lies over the logo and the version, since the
 * scenario's button has no room there.
 */
export function VersionButton() {
  const { labels } = useWords();
  const { open } = useDialogs();
  return (
    <button
      type="button"
      className="version-door"
      aria-label={labels.page.version}
      aria-haspopup="dialog"
      onClick={() => open('worlds')}
    />
  );
}

export function ShareButton() {
  const { labels } = useWords();
  const { open } = useDialogs();
  return (
    <button type="button" className="primary share-door" aria-haspopup="dialog" onClick={() => open('share')}>
      {labels.page.share}
    </button>
  );
}
