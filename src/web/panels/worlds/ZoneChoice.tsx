// The part of "Build your own" in which each server and sentinel gets its zone.
import type { Config } from '../../../engine/config.ts';
import { isSentinelName, isZoneName } from '../../../engine/names.ts';
import { zoneName } from '../../../i18n/texts/stage/stage.ts';
import { useWords } from '../../ui/words.tsx';
import { serversIn } from '../../../design/stageWorld.ts';

const MAX_LISTED_SERVERS = 30;
const usualZones = ['z1', 'z2', 'z3', 'z4', 'z5'];

interface Props {
  readonly config: Config;
  readonly onChoose: (server: string, zone: string) => void;
}

export function ZoneChoice({ config, onChoose }: Props) {
  const texts = useWords().slotless.labels.zones;
  const servers = serversIn(config);
  const zones = [...new Set([...usualZones, ...servers.flatMap(({ zone }) => zone ?? [])])];
  return (
    <details className="config-more">
      <summary>{texts.title}</summary>
      {servers.length > MAX_LISTED_SERVERS ? (
        <p className="muted">{texts.tooMany(MAX_LISTED_SERVERS)}</p>
      ) : (
        <div className="config">
          {servers.map(({ name, master, zone }) => (
            <label key={name}>
              {name} ·{' '}
              {master ? texts.replicaOf(master) : isSentinelName(name) ? texts.sentinel : texts.master}
              <select value={zone ?? ''} onChange={({ target }) => onChoose(name, target.value)}>
                <option value="">{texts.none}</option>
                {zones.map((each) => (
                  <option key={each} value={each}>
                    {texts.name(isZoneName(each) ? zoneName(each) : each)}
                  </option>
                ))}
              </select>
            </label>
          ))}
        </div>
      )}
    </details>
  );
}
