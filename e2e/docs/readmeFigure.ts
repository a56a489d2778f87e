// The README's pictures that `hashslot figure` makes, each from the transcript of the same name.
import { argumentsOf } from '../../src/node/cli/command.ts';
import { commands } from '../../src/node/cli/commands.ts';
import { figure } from '../../src/figures/cli/figure.ts';

export interface ReadmeFigure {
  /** Without `.txt` or `.svg`. */
  readonly path: string;
  readonly options: string;
  /** The page that shows the transcript. */
  readonly quotedIn: string;
}

export const readmeFigures: readonly ReadmeFigure[] = [
  { path: 'docs/pictures/failover', options: '--animate', quotedIn: 'docs/editor.md' },
  {
    path: 'docs/pictures/lost-write',
    options: '--view sequence --only n1,n4 --width 400 --headline none',
    quotedIn: 'README.md',
  },
];

export const drawFigure = ({ path, options }: ReadmeFigure, out = `${path}.svg`): Promise<number> =>
  figure(
    argumentsOf(commands.figure, [`${path}.txt`, ...options.split(' '), '--theme', 'auto', '--out', out]),
  );
