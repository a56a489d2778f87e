// The words of the design board and its scorecard. Boundary: types only.
import type { Config } from '../../engine/config.ts';
import type { Cause } from '../causes.ts';
import type { Role } from '../design.ts';
import type { Fault } from '../faults.ts';
import type { Total } from '../scorecard.ts';
import type { Disk } from '../settings.ts';

export interface DesignSummary {
  readonly deployment: Config['deployment'];
  readonly masters: number;
  readonly replicas: number;
  readonly sentinels: number;
  readonly disk: Disk;
}

/** A parameter `zone` is a result of `DesignTexts.zone`, and a `length` is a formatted time. */
export interface DesignTexts {
  /** Takes the name of a zone, such as z1 or eu-west-1a. */
  zone(name: string): string;
  summary(design: DesignSummary): string;
  timeout(length: string, redisDefault: string | null): string;
  readonly headlines: {
    worst(fault: Fault, zone: string, total: Total): string;
    readonly served: string;
    readonly running: string;
    readonly addMaster: string;
    readonly failsBefore: string;
    readonly waitsForPress: string;
    tooLarge(servers: number, zones: number): string;
    readonly tooManyMessages: string;
    readonly broken: string;
  };
  readonly board: {
    readonly shop: string;
    readonly dragHint: string;
    readonly wasDealt: string;
    readonly roles: Readonly<Record<Role, string>>;
    readonly newPieces: Readonly<Record<Role, string>>;
    readonly add: Readonly<Record<Role, string>>;
    readonly sentinelsLeft: string;
    readonly purposes: Readonly<Record<Role, string>>;
    readonly noSentinelsInCluster: string;
    addTo(zone: string): string;
    /** The two lines of the caption of a replica in a cluster. */
    replicaOf(master: string): readonly [string, string];
    piece(name: string, role: Role, zone: string, master: string | undefined): string;
    moveTo(zone: string): string;
    replicate(master: string): string;
    remove(name: string): string;
    readonly masters: string;
    readonly replicasEach: string;
    servers(count: number): string;
  };
  readonly scorecard: {
    readonly name: string;
    readonly rows: Readonly<Record<Fault, { readonly title: string; readonly detail: string }>>;
    /** Says what became of the orders of a box or a row. */
    counts(total: Total): string;
    was(counts: string): string;
    stillWait(orders: number): string;
    readonly nothingToSplit: string;
    readonly running: string;
    readonly watch: string;
    readonly run: string;
    readonly retry: string;
    readonly legend: Readonly<Record<'served' | 'failed' | 'lost', string>>;
    readonly eachBox: string;
    readonly beginsEmpty: string;
    readonly orderLists: Readonly<Record<Config['order-lists'], string>>;
    readonly notTested: { readonly title: string; readonly text: string };
  };
  readonly settings: {
    readonly name: string;
    readonly disk: string;
    readonly disks: Readonly<Record<Disk, string>>;
    timeout(length: string): string;
    readonly noTimeout: string;
    readonly needsFailover: string;
    redisDefault(length: string): string;
    readonly onlyWithReplica: string;
    readonly all: string;
    readonly orderLists: string;
    readonly orderListChoices: Readonly<Record<Config['order-lists'], string>>;
    readonly asText: string;
    readonly apply: string;
    mistake(line: number, message: string): string;
    readonly ignoresActions: string;
  };
  readonly page: {
    readonly undo: string;
    readonly compare: string;
    readonly play: string;
    readonly watchWorst: string;
    readonly back: string;
    design(letter: string): string;
    close(letter: string): string;
    readonly edited: string;
    readonly usualChoice: { readonly title: string; readonly sentinel: string; readonly cluster: string };
  };
  readonly share: {
    title(designs: number): string;
    readonly link: string;
    readonly tooLong: string;
    readonly picture: string;
    readonly savePicture: string;
    readonly copySettings: string;
    settingsCopied(files: readonly string[]): string;
    compose(letter: string): string;
  };
  readonly picture: {
    readonly on: string;
    readonly off: string;
    quorum(quorum: number, sentinels: number): string;
    otherSettings(lines: string): string;
    readonly ownSettings: string;
    total(counts: string): string;
    /** Says how to read a strip and a total. */
    readonly reading: string;
    readonly sentinelsInSplit: string;
    seed(seeds: string): string;
  };
  /** Why the orders of a box fail or are lost, and what helps. */
  readonly causes: Readonly<Record<Cause, readonly [cause: string, remedy: string]>>;
}
