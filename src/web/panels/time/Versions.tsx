// The tree of the run's branches, which the page calls "versions". The user can switch to one, rename it, or
// compare it with the current one.
import { useState } from 'react';
import type { FormEvent, ReactNode } from 'react';
import type { TimeTexts } from '../../../i18n/index.ts';
import { controls, useStore } from '../../store/index.ts';
import { comparedBranch, useOpenRuns } from '../../store/runs/openRuns.ts';
import type { Branch } from '../../../runs/timeline/branches.ts';
import { usePopover } from '../../ui/menu/Popover.tsx';
import { useWords } from '../../ui/words.tsx';
import { branchName, toBranchTree } from './actionText.ts';
import type { BranchTree } from './actionText.ts';
import { compareWithCurrent } from '../../store/runs/comparing.ts';

interface RenameFormProps {
  readonly branch: Branch;
  readonly texts: TimeTexts;
  readonly done: () => void;
}

function RenameForm({ branch, texts, done }: RenameFormProps) {
  const [name, setName] = useState(branch.name);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    controls.nameBranch(branch.id, name);
    done();
  };
  return (
    <form className="version" onSubmit={submit}>
      <input
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- the button that was pressed is gone
        autoFocus
        aria-label={texts.name}
        maxLength={60}
        value={name}
        onChange={({ target }) => setName(target.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Escape') return;
          event.preventDefault(); // closes the field, not the list
          done();
        }}
      />
      <button type="submit">{texts.save}</button>
    </form>
  );
}

interface VersionProps {
  readonly branch: Branch;
  readonly tree: BranchTree;
  readonly texts: TimeTexts;
}

function Version({ branch, tree, texts }: VersionProps) {
  const words = useWords();
  const current = useStore((state) => state.branches.current === branch.id);
  const compared = useOpenRuns(comparedBranch) === branch.id;
  const { close } = usePopover();
  const [naming, setNaming] = useState(false);
  const name = branchName({ words, texts }, tree, branch);
  if (naming) return <RenameForm branch={branch} texts={texts} done={() => setNaming(false)} />;
  return (
    <div className="version" data-current={current}>
      <button
        type="button"
        className="version-name"
        aria-current={current}
        aria-label={current ? `${name}, ${texts.current}` : texts.switchTo(name)}
        onClick={() => current || controls.switchToBranch(branch.id)}
      >
        {name}
      </button>
      <small>
        {current && texts.current}
        {!current && (
          <button
            type="button"
            aria-label={texts.compareOf(name)}
            aria-disabled={compared}
            onClick={() => compared || close(() => compareWithCurrent(branch))}
          >
            {compared ? texts.comparing : texts.compare}
          </button>
        )}
        <button type="button" aria-label={texts.renameOf(name)} onClick={() => setNaming(true)}>
          {texts.rename}
        </button>
      </small>
    </div>
  );
}

function Subtree({
  parent,
  tree,
  texts,
}: Pick<VersionProps, 'tree' | 'texts'> & { readonly parent: number | null }): ReactNode {
  const children = tree.all.filter((branch) => branch.parent === parent);
  if (children.length === 0) return null;
  return (
    <ul>
      {children.map((branch) => (
        <li key={branch.id}>
          <Version branch={branch} tree={tree} texts={texts} />
          <Subtree parent={branch.id} tree={tree} texts={texts} />
        </li>
      ))}
    </ul>
  );
}

export function Versions() {
  const texts = useWords().time;
  const tree = toBranchTree(useStore((state) => state.branches));
  return (
    <fieldset className="versions">
      <legend>{texts.versions(tree.all.length)}</legend>
      <Subtree parent={null} tree={tree} texts={texts} />
    </fieldset>
  );
}
