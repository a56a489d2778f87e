// The form for where each server runs: a pattern that derives the zones from names, and a table to set each
// host and zone.
import type { Model } from '../../verdict/index.ts';
import { zonesByPattern } from '../../read/hosts/zones.ts';
import { answerAssumption } from '../controls.ts';
import { useAuditWords } from '../words.ts';
import { CommitInput } from './CommitInput.tsx';
import { TableHead } from '../../../web/ui/controls/TableHead.tsx';

export function PlacementForm({ model: { config, topology, assumptions } }: { readonly model: Model }) {
  const texts = useAuditWords().yours;
  const pattern = assumptions.find(({ key }) => key === 'zones')?.value ?? '';
  return (
    <>
      <h4>{texts.places}</h4>
      <label className="field">
        {texts.pattern}
        <CommitInput
          value={pattern}
          aria-describedby="yours-pattern"
          errorText={texts.wrongPattern}
          onCommit={(typed) =>
            (typed === '' || zonesByPattern(topology, typed) !== null) && answerAssumption('zones', typed)
          }
        />
      </label>
      <p id="yours-pattern" className="muted yours-small">
        {texts.patternHelp}
      </p>
      <table className="yours-places">
        <TableHead names={[texts.server, texts.host, texts.zone]} />
        <tbody>
          {config.servers.map((server) => (
            <tr key={server.name}>
              <th scope="row">{server.name}</th>
              {(['host', 'zone'] as const).map((what) => (
                <td key={what}>
                  <CommitInput
                    value={server[what] ?? ''}
                    aria-label={texts.placeOf(what, server.name)}
                    onCommit={(typed) => answerAssumption(`${what}:${server.name}`, typed)}
                  />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}
