// The error page for a link that cannot be opened. It says what is wrong, and lists scenarios to open
// instead.
import { firstPresets, presetNames } from '../../../runs/scenarios/presets.ts';
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import { useWords } from '../../ui/words.tsx';

export function RefusedLinkPage({ refusal }: { readonly refusal: ShareRefusal }) {
  const { scenarios, share: texts } = useWords();
  const { title, nothingRan, instead, usual } = texts.refused;
  return (
    <main className="refused-page">
      <p className="logo">
        hash<span>slot</span>
      </p>
      <h1>{title}</h1>
      <p role="alert">
        {texts.why(refusal)} {nothingRan}
      </p>
      <h2>{instead}</h2>
      <ul>
        <li>
          <a href="?">{usual}</a>
        </li>
        {presetNames
          .filter((name) => name !== firstPresets.cluster)
          .map((name) => (
            <li key={name}>
              <a href={`?scenario=${name}`}>{scenarios[name].title}</a>
            </li>
          ))}
      </ul>
    </main>
  );
}
