// What is known to differ from a real server: scenarios whose commands the engine is still to learn, and single replies that
// stay different for a reason. An entry that no longer holds fails the run, so that both lists only shrink.
import { row } from '../../src/engine/versions';
import type { Version } from '../../src/engine';

/** Scenarios by name. Take one out when `npm run oracle -- NAME` says that nothing differs. */
const awaited: readonly string[] = [];

/** Why replies differ and stay so. Each has a text in every language of the page, which the compiler asks for. */
export type Reason = 'notObeyed' | 'writableReplica' | 'publishedToOneself' | 'farInstants';

export interface Difference {
  readonly scenario: string;
  /** The line as it stands in the scenario. */
  readonly line: string;
  readonly reason: Reason;
}

const all = (reason: Reason, scenario: string, ...lines: readonly string[]): readonly Difference[] =>
  lines.map((line) => ({ scenario, line, reason }));

export const differences: readonly Difference[] = [
  ...all('notObeyed', 'settings', 'node n1 CONFIG SET maxmemory 100mb maxmemory-policy allkeys-lru'),
  ...all('farInstants', 'big-numbers', 'node n1 PEXPIRETIME far'),
  ...all('writableReplica', 'replica-writes', 'node n2 DBSIZE'),
  ...all('publishedToOneself', 'odd-resp3', 'node n1#3 EXEC'),
];

const differencesOn = row<readonly Difference[]>(differences, differences, differences);

export const knownOn = (version: Version) => ({ awaited, differences: differencesOn[version] });
