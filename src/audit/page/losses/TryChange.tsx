// The form for trying another timeout or Redis version. Each row then shows that result beside the current
// one.
import { ruleVersionsOf, timeoutOf } from '../../verdict/index.ts';
import type { Audit } from '../../verdict/index.ts';
import { isVersion, versionName, versions } from '../../../engine/versions/index.ts';
import { timeoutSettingOf } from '../../trials/rows.ts';
import { changeQuestion } from '../controls.ts';
import { useYourCluster } from '../state.ts';
import { FoldableSection } from '../../../web/ui/controls/FoldableSection.tsx';
import { parseTypedNumber } from '../../../web/ui/controls/parseTypedNumber.ts';
import { useAuditWords } from '../words.ts';
import { CommitInput } from '../paste/CommitInput.tsx';

const MIN_TIMEOUT_MS = 1;
const MAX_TIMEOUT_MS = 600_000;

function OtherVersion({ model }: Pick<Audit, 'model'>) {
  const { labels } = useAuditWords();
  const tried = useYourCluster(({ question }) => question.version);
  const currentRules = ruleVersionsOf(model);
  const others = versions.filter((version) => versionName(version) !== currentRules);
  return (
    <label className="field">
      {labels.page.version}
      <select
        value={others.find((version) => version === tried) ?? ''}
        onChange={({ target: { value } }) => changeQuestion({ version: isVersion(value) ? value : null })}
      >
        <option value="">{currentRules}</option>
        {others.map((version) => (
          <option key={version} value={version}>
            {versionName(version)}
          </option>
        ))}
      </select>
    </label>
  );
}

export function TryChange({ audit: { model } }: { readonly audit: Audit }) {
  const texts = useAuditWords().yours;
  const tried = useYourCluster(({ question }) => question.timeoutMs);
  const currentMs = timeoutOf(model.config);
  const applyTimeout = (typed: string): boolean => {
    const ms = typed === '' ? currentMs : parseTypedNumber(typed);
    const isValid = Number.isInteger(ms) && ms >= MIN_TIMEOUT_MS && ms <= MAX_TIMEOUT_MS;
    if (isValid) changeQuestion({ timeoutMs: ms === currentMs ? null : ms });
    return isValid;
  };
  return (
    <FoldableSection id="yours change" name={texts.change}>
      {() => (
        <>
          <p className="muted">{texts.changeHelp}</p>
          <label className="field">
            {texts.timeout(timeoutSettingOf(model))}
            <CommitInput
              inputMode="numeric"
              value={String(tried ?? currentMs)}
              errorText={texts.between(MIN_TIMEOUT_MS, MAX_TIMEOUT_MS)}
              onCommit={applyTimeout}
            />
          </label>
          <OtherVersion model={model} />
        </>
      )}
    </FoldableSection>
  );
}
