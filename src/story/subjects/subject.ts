// The subject of a headline: the nodes, link, key or message that it is about. Every view gives the subject
// room, labels and contrast first.
import type { UnfitReason } from '../../i18n/texts/stage/stage.ts';

export interface Subject {
  /** Servers and sentinels, the most important first. */
  readonly nodes: readonly string[];
  /** The two ends of a replication link, a cut or a migration. */
  readonly link?: readonly [from: string, to: string];
  readonly key?: string;
  /**
   * The kind of message to highlight. `request` is a client's command with its replies, such as an error.
   */
  readonly message?: 'request' | 'gossip' | 'vote' | 'sync' | 'migration';
  /**
   * True if an author's text speaks of a slot or a redirect. False if a lesson's text does not: the picture then
   * leaves out how a request found its server. Otherwise absent.
   */
  readonly isAboutSlots?: boolean;
  /** A zone or host that is lost as a whole. */
  readonly place?: string;
  /** A replica that does not take over from its failed master, with the reason that its label gives. */
  readonly unfit?: { readonly node: string; readonly why: UnfitReason };
  /** The number of votes that have elected each new master, by its name. Its ballots stay in the picture. */
  readonly elected?: Readonly<Record<string, number>>;
}

/** The subject of a headline that only describes the world. Nothing is dimmed. */
export const WHOLE_WORLD_SUBJECT: Subject = { nodes: [] };
