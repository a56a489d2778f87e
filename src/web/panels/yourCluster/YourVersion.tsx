// Asks for the Redis version if the pasted text does not give it, and says so if only the rules of the
// nearest version are simulated.
import type { ComponentProps } from 'react';
import type { Audit } from '../../../audit/verdict';
import { versionFor, versionName, versions } from '../../../engine/versions';
import { answer } from './controls';
import { useAuditWords } from './words';

export function VersionSelect({ about, ...props }: ComponentProps<'select'> & { readonly about: string }) {
  return (
    <select {...props} onChange={({ target }) => answer(about, target.value)}>
      {versions.map((version) => (
        <option key={version} value={version}>
          {versionName(version)}
        </option>
      ))}
    </select>
  );
}

export function YourVersion({ audit: { model } }: { readonly audit: Audit }) {
  const texts = useAuditWords().yours;
  const open = model.assumptions.find(({ key }) => key === 'version');
  const near = model.assumptions.find(({ key }) => key === 'release');
  return (
    <>
      {near && <p className="muted yours-small">{texts.assumption(near)}</p>}
      {open?.names.length === 0 && (
        <label className="yours-version muted yours-small">
          {texts.whichVersion} <VersionSelect about={open.key} value={versionFor(open.value)} />
        </label>
      )}
    </>
  );
}
