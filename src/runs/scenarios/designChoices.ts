// The applications and faults that "Sentinel or Cluster?" offers. Both worlds get the very same ones.
import type { Config } from '../../engine/config.ts';
import type { Action, TimedAction } from '../../engine/record.ts';
import type { RunStart } from './compared.ts';
import { at } from './scenario.ts';

const FAULT_AT_S = 2;
/** How long the cut lasts: longer than either failover with Redis's default timeouts. */
export const CUT_S = 40;

const faultOf = (action: Action): TimedAction => ({ at: at(FAULT_AT_S), action });

/** In both worlds n1 is a master, and zone z1 has n1 and a third of the other processes. */
const faults = {
  none: [],
  kill: [faultOf({ type: 'kill', id: 'n1' })],
  unplug: [faultOf({ type: 'unplug', id: 'n1' })],
  freeze: [faultOf({ type: 'freeze', id: 'n1' })],
  cut: [
    faultOf({ type: 'cut', from: ['n1', 'w1'], to: ['*'], oneWay: false }),
    { at: at(FAULT_AT_S + CUT_S), action: { type: 'heal' } },
  ],
  zone: [faultOf({ type: 'unplug', id: 'z1' })],
} satisfies Record<string, readonly TimedAction[]>;

export type DesignFault = keyof typeof faults;
export const designFaults = Object.keys(faults) as readonly DesignFault[];

/** Returns the offered fault that these actions contain, whether it was chosen or pressed on the stage. */
export const designFaultIn = (timeline: readonly { readonly action: Action }[]): DesignFault =>
  designFaults.find((name) =>
    timeline.some(({ action }) => JSON.stringify(action) === JSON.stringify(faults[name][0]?.action)),
  ) ?? 'none';

/** The cache has twice the traffic that its database can answer, and asks it at once after an error. */
const workloads: Readonly<Record<Config['app'], Partial<Config>>> = {
  none: { rate: 100, preload: 1000, 'client-retry': true },
  cache: { rate: 200, preload: 1000, 'client-retry': false },
  orders: { rate: 20, preload: 0, 'client-retry': true },
};

/** Returns a world with this application and fault. Its timeouts and other settings stay. */
export function withDesignChoice(
  { config, seed }: Pick<RunStart, 'config' | 'seed'>,
  app: Config['app'],
  fault: DesignFault,
): RunStart {
  const workload = app === (config.app ?? 'none') ? {} : { app, ...workloads[app] };
  return {
    config: { ...config, ...workload, zones: fault === 'zone' ? 3 : 0 },
    seed,
    preset: null,
    timeline: faults[fault],
    from: at(FAULT_AT_S - 0.2),
  };
}
