// Whether the page still has the run that it opened first.
import { useStore } from './stores';

const held: { first?: object } = {};

export const useIsFirstRun = (): boolean =>
  useStore(({ opened }) => opened === null || (held.first ??= opened.world) === opened.world);
