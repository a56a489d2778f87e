// Watching again, starting over, and another seed. None of them throws away a person's actions.
import { controls } from '../../store';

/** Plays again from just before the last action. */
export const replay = (): void => controls.watchAgain();

/** The same world and seed from the beginning; the run so far stays as a version. */
export const restart = (): void => controls.startOver();

/** The same world with another seed. The run so far is offered again: see keeping.ts. */
export const otherChances = (): void => controls.newSeed();
