// The words of the menus on the stage, of Settings and of the guide. Boundary: types only; offers.ts has the names of actions.
export type SettingName =
  | 'nodeTimeout'
  | 'coverage'
  | 'downAfter'
  | 'quorum'
  | 'minReplicas'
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
  readonly dragHint: string;
  readonly cannotJoin: string;
  readonly key: Readonly<Record<'read' | 'expire' | 'delete', string>>;
  readonly typeAs: string;
  readonly cancel: string;
  readonly guide: string;
  readonly settings: {
    readonly names: Readonly<Record<SettingName, string>>;
    notApplied(present: string): string;
    readonly fromNow: string;
    readonly sideBySide: string;
    readonly coverage: Readonly<Record<'yes' | 'no', string>>;
    readonly disk: Readonly<Record<'nothing' | 'snapshots' | 'often' | 'log', string>>;
    readonly fsync: Readonly<Record<string, string>>;
    readonly noLimit: string;
    readonly evicts: (limit: string) => string;
    readonly refuses: (limit: string) => string;
    readonly realSpeed: string;
    readonly memoryHint: string;
  };
}
