// The button that shows the stage as one process believes it to be, and back.
import { controls } from '../../store';
import { useHere, useRoom } from '../../ui/runStores';
import { useWords } from '../../ui/words';

export function SeeAs({ name }: { readonly name: string }) {
  const room = useRoom();
  const { beliefs } = useWords().details;
  const isOn = useHere((state) => state.as === name);
  return (
    <button type="button" aria-pressed={isOn} onClick={() => controls.seeAs(isOn ? null : name, room)}>
      {beliefs.see(name)}
    </button>
  );
}
