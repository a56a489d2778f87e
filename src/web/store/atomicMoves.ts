// Whether slots that a person drags or names move by an atomic migration, where both servers can do that.
import { create } from 'zustand';

export const useAtomicMoves = create(() => ({ isChosen: false }));
