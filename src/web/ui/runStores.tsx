// Which of two runs a panel belongs to: the page's own, or the one beside it.
import { createContext, useContext } from 'react';
import { front, useLiveOf, useStateOf } from '../store';
import type { Live, RunStores, State } from '../store';

export const RunStoresContext = createContext<RunStores>(front);
export const useRunStores = (): RunStores => useContext(RunStoresContext);

export const useRunState = <T,>(select: (state: State) => T): T => useStateOf(useRunStores(), select);
export const useRunLive = <T,>(select: (live: Live) => T): T => useLiveOf(useRunStores(), select);
