// Polls the facts on which running processes disagree.
import { useEffect } from 'react';
import { controls } from '../../store/index.ts';
import type { AnswerTo } from '../../store/index.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useRunStores } from '../../ui/run/runStores.tsx';
import { isNodeName } from '../../../engine/names.ts';

type Disputes = AnswerTo<{ readonly kind: 'disputes' }>;

const DISPUTES_POLL_MS = 300;

/**
 * Returns the facts on which running processes disagree, or null until the first answer. While the calling
 * component is mounted, the stage marks the disputed nodes.
 */
export function useDisputes(): Disputes | null {
  const stores = useRunStores();
  const answer = useQuery({ kind: 'disputes' }, DISPUTES_POLL_MS);
  const names = [...new Set(answer?.disputes.map(({ about }) => about))].filter(isNodeName);
  const disputed = names.join(' ');
  useEffect(() => {
    controls.setBeliefs({ disputed: disputed === '' ? [] : disputed.split(' ') }, stores);
    return () => controls.setBeliefs({ disputed: [] }, stores);
  }, [disputed, stores]);
  return answer;
}
