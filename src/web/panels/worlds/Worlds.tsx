// The scenario dialog: the catalogue, the choice of version, and a button that opens the form for a custom
// world.
import { ModalDialog } from '../../ui/ModalDialog';
import { useDialogs } from '../../ui/dialogs';
import { useWords } from '../../ui/words';
import { TopicCatalogue } from '../learn/TopicCatalogue';
import { VersionChoice } from './VersionChoice';

export function WorldsDialog() {
  const { slotless, topics } = useWords();
  const { open } = useDialogs();
  return (
    <ModalDialog title={topics.title} className="worlds">
      <TopicCatalogue>
        <button type="button" onClick={() => open('form')}>
          {slotless.labels.own} …
        </button>
        <VersionChoice />
      </TopicCatalogue>
    </ModalDialog>
  );
}
