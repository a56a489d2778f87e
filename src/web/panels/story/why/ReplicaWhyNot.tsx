// A collapsible section in a replica's details that explains why it does not take over from its master.
import { useId, useState } from 'react';
import { Conditions } from './Conditions.tsx';
import { useWhyTexts } from './texts.ts';
import { addStyles } from '../../../ui/loading/addStyles.ts';
import styles from './why.css?inline';

addStyles(styles);

export function ReplicaWhyNot({ name }: { readonly name: string }) {
  const texts = useWhyTexts();
  const [isOpen, setOpen] = useState(false);
  const id = useId();
  return (
    <div className="why-replica">
      <button
        type="button"
        className="bare why-door"
        aria-expanded={isOpen}
        aria-controls={id}
        onClick={() => setOpen(!isOpen)}
      >
        {texts.replica(name)}
      </button>
      <div id={id} hidden={!isOpen}>
        {isOpen && <Conditions about={name} texts={texts} />}
      </div>
    </div>
  );
}
