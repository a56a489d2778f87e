// Judges the lengths of Flow's strips: more writes never draw a shorter one, beside another strip or later in the run.
// Boundary: measures shapes. tiles.ts judges which writes they stand for.
import type { FlowScene } from '../../src/scene/flow/shapes';

interface MeasuredAmount {
  readonly name: string;
  /** Strips are compared only while the layout gives them the same room. */
  readonly room: string;
  readonly writes: number;
  readonly length: number;
}

/** Lost writes may lie beneath those that took their place, and then a strip has no single amount. A disk follows its memory. */
const measured = ({ strips, layout }: FlowScene): MeasuredAmount[] =>
  strips
    .map((strip) => ({ ...strip, tiles: strip.tiles.filter(({ x }) => x < strip.end - 0.01) }))
    .filter(({ key, server, tiles }) => key === server && new Set(tiles.map(({ y }) => y)).size === 1)
    .map(({ key, tiles, box, end }) => ({
      name: key,
      room: `${layout.stripLength} ${layout.sizes.tile} ${end - box.left}`,
      writes: tiles.reduce((sum, { writes }) => sum + writes, 0),
      length: Math.max(...tiles.map(({ x, width }) => x + width)) - box.left,
    }));

const told = ({ name, writes, length }: MeasuredAmount): string =>
  `${writes} writes on ${name} take ${length} px`;
const isShorter = (more: MeasuredAmount, fewer: MeasuredAmount): boolean =>
  more.room === fewer.room && more.writes >= fewer.writes && more.length < fewer.length - 0.01;

/** Give it the scenes of one run in their order. It returns what is wrong with each. */
export function createLengthJudge(): (scene: FlowScene) => string[] {
  const earlier: MeasuredAmount[] = [];
  return (scene) => {
    const now = measured(scene);
    const wrong = now.flatMap((strip) => {
      const others = [...now, ...earlier.filter(({ name }) => name === strip.name)];
      const longer = others.find((other) => isShorter(strip, other));
      return longer ? `${told(strip)}, but ${told(longer)}` : [];
    });
    earlier.push(...now);
    for (const { key, tiles, box } of scene.strips)
      if (!tiles.every(({ x, width }) => width > 0 && x > box.left - 0.01 && x + width < box.right + 0.01))
        wrong.push(`a tile of ${key} is not within its strip`);
    return wrong;
  };
}
