// The form for trying another timeout or Redis version. Each row then shows that result beside the current
// one.
import { rulesOf, timeoutOf } from '../../../audit/verdict';
import type { Audit } from '../../../audit/verdict';
import { isVersion, versionName, versions } from '../../../engine/versions';
import { timeoutSetting } from '../../../audit/trials/rows';
import { ask } from './controls';
import { useYours } from './state';
import { Fold } from '../../ui/Fold';
import { typedNumber } from '../../ui/typedNumber';
import { useAuditWords } from './words';
import { TypedField } from './TypedField';

const LEAST_MS = 1;
const MOST_MS = 600_000;

function OtherVersion({ model }: Pick<Audit, 'model'>) {
  const { labels } = useAuditWords();
  const tried = useYours(({ question }) => question.version);
  const currentRules = rulesOf(model);
  const others = versions.filter((version) => versionName(version) !== currentRules);
  return (
    <label className="field">
      {labels.page.version}
      <select
        value={others.find((version) => version === tried) ?? ''}
        onChange={({ target: { value } }) => ask({ version: isVersion(value) ? value : null })}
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
  const tried = useYours(({ question }) => question.timeoutMs);
  const currentMs = timeoutOf(model.config);
  const applyTimeout = (typed: string): boolean => {
    const ms = typed === '' ? currentMs : typedNumber(typed);
    const isValid = Number.isInteger(ms) && ms >= LEAST_MS && ms <= MOST_MS;
    if (isValid) ask({ timeoutMs: ms === currentMs ? null : ms });
    return isValid;
  };
  return (
    <Fold id="yours change" name={texts.change}>
      {() => (
        <>
          <p className="muted">{texts.changeHelp}</p>
          <label className="field">
            {texts.timeout(timeoutSetting(model))}
            <TypedField
              inputMode="numeric"
              value={String(tried ?? currentMs)}
              errorText={texts.between(LEAST_MS, MOST_MS)}
              onCommit={applyTimeout}
            />
          </label>
          <OtherVersion model={model} />
        </>
      )}
    </Fold>
  );
}
