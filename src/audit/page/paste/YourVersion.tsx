// Asks for the Redis version if the pasted text does not give it, and says so if only the rules of the
// nearest version are simulated.
import type { ComponentProps } from 'react';
import type { Audit } from '../../verdict/index.ts';
import { versionFor, versionName, versions } from '../../../engine/versions/index.ts';
import { answerAssumption } from '../controls.ts';
import { useAuditWords } from '../words.ts';

export function VersionSelect({
  assumptionKey,
  ...props
}: ComponentProps<'select'> & { readonly assumptionKey: string }) {
  return (
    <select {...props} onChange={({ target }) => answerAssumption(assumptionKey, target.value)}>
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
  const versionAssumption = model.assumptions.find(({ key }) => key === 'version');
  const nearestRelease = model.assumptions.find(({ key }) => key === 'release');
  return (
    <>
      {nearestRelease && <p className="muted yours-small">{texts.assumption(nearestRelease)}</p>}
      {versionAssumption?.names.length === 0 && (
        <label className="control-row yours-version muted yours-small">
          {texts.whichVersion}{' '}
          <VersionSelect assumptionKey={versionAssumption.key} value={versionFor(versionAssumption.value)} />
        </label>
      )}
    </>
  );
}
