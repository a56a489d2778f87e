// Servers to lose together, chosen by hand. Their row stands first among the losses.
import type { YoursTexts } from '../../../i18n';
import { choose, useYours } from '../../store/yours';
import { Fold } from '../../ui/Fold';

export function Choose({ texts }: { readonly texts: YoursTexts }) {
  const servers = useYours(({ likeness }) => likeness?.config.servers);
  const chosen = useYours((state) => state.chosen);
  return (
    <Fold id="yours choose" name={texts.choose}>
      {() => (
        <div className="yours-choose">
          {servers?.map(({ name }) => (
            <label key={name} className="check">
              <input
                type="checkbox"
                checked={chosen.includes(name)}
                onChange={({ target: { checked } }) =>
                  choose(checked ? [...chosen, name] : chosen.filter((other) => other !== name))
                }
              />
              {name}
            </label>
          ))}
        </div>
      )}
    </Fold>
  );
}
