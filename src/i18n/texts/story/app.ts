// What is said about the application, in any language. Boundary: types only; story/facts/app.ts finds out what holds.
import type { Note } from '../../../engine/record.ts';
import type { LossReason } from '../../../engine/survey/view.ts';
import type { HeadlineText } from './situation.ts';

export type AppJob = 'cache' | 'orders';

/** Why the database gets more queries than it answers in time. */
export type OverloadCause =
  /** The application's reads, or its writes, fail at Redis. */
  | 'noReads'
  | 'noWrites'
  /** No read finds its key, or too few do. */
  | 'empty'
  | 'misses'
  /** There are fewer requests than the database can answer, but its queue is still too long. */
  | 'backlog';

/** What the users of the application see. */
export type AppNews = { readonly job: AppJob } & (
  | { readonly type: 'healthy'; readonly isCluster: boolean }
  | { readonly type: 'waiting' | 'unharmed' }
  | { readonly type: 'atLimit' }
  /** Reads fail at Redis, and the database answers them. `dead` is the server, if that is why they fail. */
  | {
      readonly type: 'spared';
      readonly dead: string | null;
      readonly share: 'all' | 'half' | 'third' | 'some';
      readonly isTooMuch: boolean;
    }
  /** `isDown`: at least nine requests in ten fail. `isBack`: they have failed since an outage that is over. */
  | {
      readonly type: 'failing';
      readonly isDown: boolean;
      readonly isBack: boolean;
      readonly cause: OverloadCause | null;
    }
  /** The application still sends its writes to `node`, which a failover has replaced. */
  | {
      readonly type: 'leftBehind';
      readonly node: string;
      readonly state: 'replica' | 'dead' | null;
      readonly isDown: boolean;
    }
  /** `node` still takes the application's orders, although `heir` has replaced it. */
  | { readonly type: 'oldMaster'; readonly node: string; readonly heir: string }
  | {
      readonly type: 'recovered';
      readonly failed: number;
      /** The time from the first failure to the last, µs. */
      readonly lasted: number;
      /** The requests a second before and after, if the traffic was lowered while requests failed. */
      readonly lowered?: { readonly from: number; readonly to: number };
    }
);

export const orderFates = ['lost', 'doubled', 'placedAnyway'] as const;

/** The orders to which the same has happened. `latest` is the highest number among them. */
export interface OrderNews {
  readonly fate: (typeof orderFates)[number];
  readonly count: number;
  readonly latest: number;
  /** Why they are lost, if all have the same reason. */
  readonly reason?: LossReason | undefined;
}

export interface AppSummary {
  readonly type: 'app';
  readonly event:
    | OrderNews
    | { readonly type: 'failing' | 'overloaded'; readonly job: AppJob }
    | Extract<AppNews, { readonly type: 'recovered' | 'atLimit' }>;
}

export interface AppTexts {
  news(news: AppNews): HeadlineText;
  orders(news: OrderNews): HeadlineText;
  /** Says what an action has changed of the client and its job, one phrase for each setting. */
  changes(note: Extract<Note, { readonly type: 'workloadChanged' }>): readonly string[];
  readonly counters: Readonly<
    Record<'pagesFailed' | 'ordersFailed' | 'ordersLost' | 'ordersDoubled', (count: number) => string>
  > & { readonly databaseLoad: string; readonly unserved: string };
}
