// A change to try beside today's placement: another node timeout, or a replica in its master's place.
import { useState } from 'react';
import type { FormEvent } from 'react';
import type { YoursTexts } from '../../../i18n';
import { setChange, useYours } from '../../store/yours';
import { Fold } from '../../ui/Fold';
import { typedNumber } from '../../ui/typedNumber';

export function TryChange({ texts }: { readonly texts: YoursTexts }) {
  const config = useYours(({ likeness }) => likeness?.config ?? null);
  const dead = useYours(({ likeness }) => likeness?.dead);
  const change = useYours((state) => state.change);
  const usual =
    config?.deployment === 'sentinel' ? config['down-after-milliseconds'] : config?.['cluster-node-timeout'];
  const [typed, setTyped] = useState<string | null>(null);
  if (!config) return null;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const ms = typedNumber(typed ?? '');
    if (Number.isInteger(ms) && ms >= 1) setChange({ ...change, timeoutMs: ms });
  };
  const replicas = config.servers.filter(({ name, master }) => master !== null && !dead?.includes(name));
  return (
    <Fold id="yours change" name={texts.change}>
      {() => (
        <>
          <p className="muted">{texts.changeHelp}</p>
          <form className="fields" onSubmit={submit}>
            <label className="field">
              {texts.timeout}
              <input
                inputMode="numeric"
                value={typed ?? change.timeoutMs ?? usual}
                onChange={(event) => setTyped(event.target.value)}
                onBlur={submit}
              />
            </label>
            <label className="field">
              {texts.promote}
              <select
                value={change.promoted?.[0] ?? ''}
                onChange={({ target: { value } }) =>
                  setChange({ ...change, promoted: value === '' ? [] : [value] })
                }
              >
                <option value="">{texts.nobody}</option>
                {replicas.map(({ name }) => (
                  <option key={name}>{name}</option>
                ))}
              </select>
            </label>
          </form>
        </>
      )}
    </Fold>
  );
}
