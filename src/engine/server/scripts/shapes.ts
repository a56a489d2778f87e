// What a server keeps of scripts. Source: luaCtx, luaScript. Boundary: types only.
import type { PersistentLuaState } from '../../lua';

export type ScriptFlag = 'no-writes' | 'allow-oom' | 'allow-stale' | 'no-cluster' | 'allow-cross-slot-keys';

export interface Script {
  readonly immutable: true;
  readonly sha: string;
  readonly text: string;
  /** Without its shebang. */
  readonly source: string;
  /** Null without a shebang. */
  readonly flags: readonly ScriptFlag[] | null;
}

/** A server's cache of scripts, as plain data. It lives in memory only: no file and no replica gets it. */
export interface Scripts {
  readonly bySha: Map<string, Script>;
  /** J9. Those that may be evicted, the least recently used first. */
  readonly evictable: Set<string>;
  readonly lasting: PersistentLuaState;
}
