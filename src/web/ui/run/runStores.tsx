// The React context that says which run a panel shows: the page's own, or the one that is compared with it.
// The hooks read that run's stores.
import { createContext, useContext } from 'react';
import { front, useLiveOf, useStateOf } from '../../store/index.ts';
import type { LiveValues, RunStores, State } from '../../store/index.ts';

export const RunStoresContext = createContext<RunStores>(front);
export const useRunStores = (): RunStores => useContext(RunStoresContext);

export const useRunState = <T,>(select: (state: State) => T): T => useStateOf(useRunStores(), select);
export const useRunLive = <T,>(select: (live: LiveValues) => T): T => useLiveOf(useRunStores(), select);
