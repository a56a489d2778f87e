// A headline's text, with the names of servers marked, so that pointing at one lights it up on the stage.
// Boundary: web/view/pointing.ts follows the pointer.
import { useRunState } from '../../ui/run/runStores.tsx';

/** Matches a word that may be a name, such as `n1` or `10.0.0.1:6379`. */
const wordPattern = /(\w+(?:[-.:]\w+)*)/;

export function ServerMentions({ text }: { readonly text: string }) {
  const nodes = useRunState((state) => state.nodes);
  /** Plain text and names take turns. */
  const pieces = [''];
  for (const word of text.split(wordPattern)) {
    if (nodes.some(({ name }) => name === word)) pieces.push(word, '');
    else pieces[pieces.length - 1] += word;
  }
  return pieces.map((piece, index) =>
    index % 2 === 0 ? (
      piece
    ) : (
      <span key={`${index} ${piece}`} data-mention={piece}>
        {piece}
      </span>
    ),
  );
}
