// Skips a test or a group where it cannot run, and says why.
import { describe, test } from 'vitest';
import type { TestOptions } from 'vitest';
import {
  NEEDS_LINUX,
  NEEDS_REDIS,
  findRedis,
  findServer,
  isLinux,
  needsServer,
} from '../../scripts/redis.mjs';

type Body = () => void | Promise<void>;

interface Runner {
  (name: string, body: Body, timeout?: number): void;
  (name: string, options: TestOptions, body: Body): void;
}

type Runners = Readonly<Record<'describe' | 'test', Runner>>;

export function needing(isThere: boolean, need: string): Runners {
  const skipped = (name: string): void =>
    test(name, ({ skip }) => {
      console.log(`skipped: ${need}`);
      skip(need);
    });
  return isThere ? { describe, test } : { describe: skipped, test: skipped };
}

export const onLinux = needing(isLinux, NEEDS_LINUX);
export const withRedis = needing(findRedis() !== null, NEEDS_REDIS);
export const withValkey = needing(findServer('valkey-9.1') !== null, needsServer('valkey-9.1'));
export const withRedis8 = needing(findServer('redis-8.8') !== null, needsServer('redis-8.8'));
