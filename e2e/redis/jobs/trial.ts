// An application and its servers, as a test drives them. real.ts and simulated.ts implement it.
import type { Reply } from '../../../src/runs/rediscli/index.ts';

export interface Setup {
  /** The first line of a transcript, without a workload. */
  readonly world: string;
  readonly app: 'cache' | 'orders';
  /** Requests a second. */
  readonly rate: number;
  readonly retries: boolean;
  readonly discovery: 'auto' | 'fixed';
}

/** Few keys expire even in a slow failover, so a busy machine gets the same result. */
export const CACHE = { keys: 2000, ttlSeconds: 1200, databaseRate: 20, databaseTimeoutMs: 1000 } as const;
export const CLIENT_TIMEOUT_MS = 120_000;
/** A sentinel that gets no processor for 2 s waits for 30 s (TILT). */
export const PATIENCE_MS = 100_000;

export interface Trial {
  /** Lets time pass until the condition holds, and throws after `PATIENCE_MS`. */
  until(what: string, holds: () => Promise<boolean>): Promise<void>;
  /** Lets a fault last for so long. */
  pass(ms: number): Promise<void>;
  ask(server: string, ...argv: string[]): Promise<Reply>;
  kill(server: string): Promise<void>;
  restart(server: string): Promise<void>;
  /** From now on, n1 gets the application's commands, but its replies are lost. */
  loseReplies(): void;
  setRate(rate: number): void;
  /** The requests that have ended. */
  requests(): { readonly succeeded: number; readonly failed: number };
  /** Counts the orders that a master has twice, has although they failed, and lacks although they were confirmed. */
  orders(master: string): Promise<Readonly<Record<'doubled' | 'placedAnyway' | 'lost', number>>>;
}

export type TrialRunner = <T>(setup: Setup, use: (trial: Trial) => Promise<T>) => Promise<T>;
