// The words of the menus on the stage, of Settings and of the guide. Boundary: types only; offers.ts has the names of actions.

/** The settings of the client and of its job, under the names of the action `workload`. */
export type ClientSettingName =
  | 'clientTimeout'
  | 'clientRetry'
  | 'clientDiscovery'
  | 'cacheTtl'
  | 'databaseRate'
  | 'databaseTimeout';

export type SettingName =
  | ClientSettingName
  | 'nodeTimeout'
  | 'coverage'
  | 'downAfter'
  | 'quorum'
  | 'priority'
  | 'minReplicas'
  | 'maxLag'
  | 'backlog'
  | 'disk'
  | 'fsync'
  | 'memory'
  | 'speed';

/** The values of settings by the name of the parameter, as CONFIG GET has them. */
export type SettingValues = Readonly<Record<string, string>>;

export interface MenuTexts {
  readonly titles: Readonly<
    Record<'key' | 'disk' | 'zone' | 'slots' | 'cut' | 'world' | 'add', (name: string) => string>
  >;
  /** The entry that leads from a phone's "+" to the world's menu. */
  readonly toWorld: string;
  readonly cancel: string;
  readonly guide: string;
  readonly settings: {
    readonly names: Readonly<Record<SettingName, string>>;
    /** What a value of replica-priority means. */
    readonly priority: Readonly<Record<string, string>>;
    /** The values of client-retry and client-discovery. */
    readonly client: Readonly<Record<string, string>>;
    readonly coverage: Readonly<Record<'yes' | 'no', string>>;
    readonly disk: Readonly<Record<'nothing' | 'snapshots' | 'often' | 'log', string>>;
    readonly fsync: Readonly<Record<string, string>>;
    readonly noLimit: string;
    readonly evicts: (limit: string) => string;
    readonly refuses: (limit: string) => string;
    readonly realSpeed: string;
  };
}

/** The texts of the menu of a target on the stage. */
export interface TargetMenuTexts {
  readonly dragHint: string;
  readonly cannotJoin: string;
  /** The line in the clients' menu that says what the application does. */
  readonly jobs: Readonly<Record<'cache' | 'orders' | 'clusterOrders', string>>;
  readonly key: Readonly<Record<'read' | 'expire' | 'delete', string>>;
  /** The value in a key's menu. */
  readonly value: {
    readonly label: string;
    /** The line above the value. `slot` is null outside a cluster. */
    place(type: string, slot: number | null, server: string): string;
    readonly missing: string;
    /** The line below a value that is too large for the menu. */
    readonly shortened: string;
  };
  /** Why a key's or a range's menu has no entry that moves slots. */
  readonly cannotMove: Readonly<Record<'busy' | 'unhealthy', string>>;
  readonly typeAs: string;
  /** The entry that opens Settings at the client's rows. */
  readonly clientSettings: string;
}

/** The texts of the Settings tab. */
export interface SettingsTabTexts {
  /** The label of the choice between all servers and one. */
  readonly target: string;
  readonly allServers: string;
  /** The headings of the client's rows, and of the servers' rows where those follow. */
  readonly headings: Readonly<Record<'client' | 'servers', string>>;
  /** Says why the settings of the chosen server cannot be changed. */
  unreachable(server: string): string;
  /** The choices of `target` during a comparison, and the line below them. */
  onlySide(side: string): string;
  readonly bothSides: string;
  readonly replays: string;
  /** Warns that any change may start a failover now, or let a replaced master take writes. */
  readonly mayLoseData: string;
  /** Stands below a choice that the arrow keys have reached. */
  readonly enterApplies: string;
  /** The mark of the value that Redis has if its file does not name one. */
  readonly default: string;
  /** The placeholder and the label of the field for any other value. */
  readonly other: string;
  otherFor(setting: string): string;
  /** The error for a typed value, by what the setting takes. */
  readonly range: Readonly<
    Record<'time' | 'seconds' | 'size' | 'count', (min: string, max: string) => string>
  >;
  readonly memoryHint: string;
  /** Names the servers whose value of a setting differs from the one that is shown. */
  differing(servers: readonly string[]): string;
  readonly applyToAll: string;
  /** Warns that the servers keep the shown value only until they restart. */
  unsaved(servers: readonly string[]): string;
  /** Warns that the servers would load an old file, although the setting keeps nothing on disk. */
  withOldFile(servers: readonly string[]): string;
  readonly deleteFiles: string;
  /** Warns that keeping nothing on disk also deletes the files that exist, above the two answers. */
  deletesFiles(choice: string): string;
  readonly deleteAndApply: string;
  readonly cancel: string;
}
