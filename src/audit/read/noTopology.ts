// Why a text gives no deployment. Boundary: data only.
import type { UnreadLine } from './topology';

/** The text is none of these outputs, a log of a server or sentinel, or more than is read: characters, lines or servers. */
export type NoTopology =
  | { readonly why: 'nothing'; readonly first: UnreadLine | null }
  | { readonly why: 'log' }
  | OtherFormat
  /** The server has answered NOAUTH, WRONGPASS or NOPERM. */
  | { readonly why: 'denied' }
  /** The CLUSTER NODES that begins at this line has no node in common with an earlier one. */
  | { readonly why: 'twoClusters'; readonly line: number }
  /** A cluster beside another one, sentinels or a server without a cluster; or two groups. `line` is one of the latter. */
  | {
      readonly why: 'twoDeployments';
      readonly pair: 'clusters' | 'sentinel' | 'standalone' | 'groups';
      readonly line: number;
    }
  | { readonly why: 'tooLarge'; readonly limit: number }
  | { readonly why: 'tooLong'; readonly limit: number }
  | { readonly why: 'tooMany'; readonly count: number; readonly limit: number };

export interface OtherFormat {
  readonly why: 'otherFormat';
  readonly format: 'compose' | 'helm' | 'kubernetes' | 'trace';
  /** For a shell. Words in capitals are for the person to fill in. */
  readonly command: string;
}
