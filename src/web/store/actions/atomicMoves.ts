// The store for the choice to move slots by atomic migration. It applies to slots that a person drags or
// names, and only if both servers support it.
import { create } from 'zustand';

export const useAtomicMoves = create(() => ({ isChosen: false }));
