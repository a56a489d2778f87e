// The part of redlock 4 that the tests use. It comes without types.
declare module 'redlock' {
  interface Lock {
    extend(ttlMs: number): Promise<Lock>;
    unlock(): Promise<void>;
  }

  export default class Redlock {
    constructor(
      clients: readonly object[],
      options: { retryCount: number; retryDelay?: number; retryJitter?: number },
    );
    lock(key: string, ttlMs: number): Promise<Lock>;
  }
}
