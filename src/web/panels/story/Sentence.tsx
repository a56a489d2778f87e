// The sentence about the present situation, above the scene, with a quiet line below it.
import { useState } from 'react';
import type { Note } from '../../store';
import { isSentinel, isServer } from '../../../scene/diagram/servers';
import { useHere, useLiveHere } from '../../ui/runStores';
import { useWords } from '../../ui/words';
import { atRiskIn, justFrom, lossesNow, lostOf, noLosses } from '../../../scene/story/since';
import { tell } from '../../../scene/story/headline';
import type { Told } from '../../../scene/story/headline';

function useLostSince(notes: readonly Note[]): number | null {
  const total = useLiveHere(({ totals }) => totals.writesLost);
  const [before, setBefore] = useState(noLosses);
  const now = lossesNow(before, notes, total);
  if (now !== before) setBefore(now);
  return lostOf(now);
}

/** Null while there is nothing to say. */
function useTold(): Told | null {
  const words = useWords();
  const run = useHere((state) => state.run);
  const nodes = useHere((state) => state.nodes);
  const ring = useHere((state) => state.ring);
  const outlook = useHere((state) => state.outlook);
  const notes = useHere((state) => state.notes);
  const strip = useHere((state) => state.strip);
  const lost = useLostSince(notes);
  const atRisk = useLiveHere(({ totals }) => atRiskIn(totals));
  const now = useLiveHere(({ at }) => justFrom(notes, at));
  if (nodes.length === 0 || !run) return null;
  const [servers, sentinels] = [nodes.filter(isServer), nodes.filter(isSentinel)];
  const known = { run, nodes: servers, sentinels, ring, outlook, notes, strip, lost, atRisk, justFrom: now };
  return tell(known, words);
}

export function Sentence() {
  const { labels } = useWords();
  const told = useTold();
  return (
    <div className="sentence">
      <p className="headline">{told?.headline ?? labels.page.loading}</p>{' '}
      <p className="quiet">{told?.line}</p>
    </div>
  );
}
