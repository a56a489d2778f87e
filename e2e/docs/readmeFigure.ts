// The moving failover at the top of the README, made by `hashslot figure`.
import { argumentsOf } from '../../src/node/cli/command.ts';
import { commands } from '../../src/node/cli/commands.ts';
import { figure } from '../../src/figures/cli/figure.ts';

export const FIGURE = 'docs/pictures/failover.svg';

export const readmeFigure = (out: string): Promise<number> =>
  figure(
    argumentsOf(commands.figure, [
      'docs/pictures/failover.txt',
      '--animate',
      '--theme',
      'auto',
      '--out',
      out,
    ]),
  );
