// Checkboxes with which the user picks servers that fail together. That loss becomes the first row of the
// list.
import type { Audit } from '../../verdict/index.ts';
import { changeQuestion } from '../controls.ts';
import { useYourCluster } from '../state.ts';
import { FoldableSection } from '../../../web/ui/controls/FoldableSection.tsx';
import { useAuditWords } from '../words.ts';
import { Checkbox } from '../../../web/ui/controls/inputs.tsx';

interface ServerCheckboxesProps {
  readonly names: readonly string[];
  readonly ticked: readonly string[];
  readonly onChange: (ticked: readonly string[]) => void;
}

export function ServerCheckboxes({ names, ticked, onChange }: ServerCheckboxesProps) {
  return (
    <div className="yours-choose">
      {names.map((name) => (
        <Checkbox
          key={name}
          label={name}
          checked={ticked.includes(name)}
          onChange={(checked) =>
            onChange(names.filter((one) => (one === name ? checked : ticked.includes(one))))
          }
        />
      ))}
    </div>
  );
}

export function CustomLossPicker({ audit: { model } }: { readonly audit: Audit }) {
  const texts = useAuditWords().yours;
  const ticked = useYourCluster(({ question }) => question.chosen);
  const running = model.config.servers.map(({ name }) => name).filter((name) => !model.dead.includes(name));
  return (
    <FoldableSection id="yours choose" name={texts.choose}>
      {() => (
        <ServerCheckboxes names={running} ticked={ticked} onChange={(chosen) => changeQuestion({ chosen })} />
      )}
    </FoldableSection>
  );
}
