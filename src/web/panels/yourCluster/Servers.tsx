// The servers that were read, and their zones: by a pattern that one sees and edits, or by hand.
import type { YoursTexts } from '../../../i18n';
import { setPattern, setRate, setZone, useYours } from '../../store/yours';
import { typedNumber } from '../../ui/typedNumber';

const MOST_RATE = 10_000;

export function Servers({ texts }: { readonly texts: YoursTexts }) {
  const { topology, pattern, isPattern, zones, rate } = useYours();
  if (!topology) return null;
  return (
    <>
      <label className="field">
        {texts.pattern}
        <input
          value={pattern}
          spellCheck={false}
          aria-invalid={!isPattern}
          aria-describedby="yours-pattern"
          onChange={(event) => setPattern(event.target.value)}
        />
      </label>
      <p id="yours-pattern" className={isPattern ? 'muted yours-small' : 'refused'}>
        {isPattern ? texts.patternHelp : texts.wrongPattern}
      </p>
      <table>
        <thead>
          <tr>
            <th scope="col">{texts.tabs.servers}</th>
            <th scope="col">{texts.zones}</th>
          </tr>
        </thead>
        <tbody>
          {topology.servers.map(({ name, ip, port }) => (
            <tr key={name}>
              <th scope="row">
                {name} <small className="muted">{ip && `${ip}:${port}`}</small>
              </th>
              <td>
                <input
                  className="yours-zone"
                  value={zones[name] ?? ''}
                  aria-label={texts.zoneOf(name)}
                  onChange={({ target: { value } }) => setZone(name, value.replace(/[^\w.-]/g, ''))}
                />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <label className="field">
        {texts.rate}
        <input
          inputMode="numeric"
          defaultValue={rate}
          onBlur={({ target: { value } }) => {
            const wanted = typedNumber(value);
            if (Number.isInteger(wanted) && wanted >= 0 && wanted <= MOST_RATE && wanted !== rate)
              setRate(wanted);
          }}
        />
      </label>
    </>
  );
}
