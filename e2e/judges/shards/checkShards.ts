// Judges the Shards view in a random run, in which a person also writes keys and moves slots. It looks at steady intervals, and
// within migrations and failovers. Boundary: picture/ judges that a paused page does not depend on the way to its instant.
import { createPlacementReader } from '../../../src/engine/index.ts';
import type { Config, Note, PlacementView, Simulation, TimedAction } from '../../../src/engine/index.ts';
import { catalogue } from '../../../src/i18n/en/index.ts';
import { chanceFrom } from '../../../src/node/cli/swarm/faults.ts';
import type { Chance } from '../../../src/node/cli/swarm/faults.ts';
import { createStageState, updateStageState } from '../../../src/scene/stage/stageState.ts';
import { inputOf } from '../../../src/scene/testdata/afterTranscript.ts';
import { estimateTextWidth } from '../../../src/scene/diagram/fontSizes.ts';
import { shards } from '../../../src/scene/shards/index.ts';
import type { ShardsScene } from '../../../src/scene/shards/shapes.ts';
import type { Finding } from '../claims/checkClaims.ts';
import { truthOf } from '../claims/labels/truth.ts';
import type { ProfileName } from '../runs/profiles.ts';
import { actionOf, randomRun, transcriptOf } from '../runs/randomRun.ts';
import { deploymentOf, oneOf } from '../runs/randomWorld.ts';
import { memoriesOf, wrongChoice, wrongKeys } from './keys.ts';
import { FOLLOWED, drawMoves } from './moves.ts';
import { countPeaks } from './peaks.ts';
import type { Peaks } from './peaks.ts';
import { isComparable, wrongBar, wrongNumbers, wrongPlaces } from './scene.ts';
import { wrongSquares, wrongTraces } from './squares.ts';

const EVERY = 500_000; // µs
const sizes = [
  { width: 1060, height: 670 },
  { width: 390, height: 480 },
  { width: 760, height: 440 },
] as const;

/** After the first kind the others keep their places. After the second they need not. */
const placed: readonly Note['type'][] = [
  'promoted',
  'demoted',
  'becameMaster',
  'becameReplica',
  'replicaMigrated',
];
const regrouped: readonly Note['type'][] = ['replicates', 'nodeReset', 'leftShard', 'forgotten', 'restarted'];
const atomic: readonly Note['type'][] = ['slotMigrationPaused', 'slotsTakenOver', 'slotMigrationFailed'];
const watched = new Set([...placed, ...regrouped, ...atomic]);

/** Draws one instant, also when the run has gone on. */
type Draw = (size: (typeof sizes)[number]) => ShardsScene;

function drawerOf(simulation: Simulation, placement: PlacementView): Draw {
  const texts = simulation.config.deployment === 'cluster' ? catalogue.stage : catalogue.slotless.stage;
  const { data, ...rest } = inputOf(simulation);
  const input = { ...rest, texts, playing: false, data: data && { ...data, placement } };
  return (size) => updateStageState(createStageState(size, estimateTextWidth, shards), input, 0).scene;
}

/** Each look returns what is wrong, by kind. `turn` is a note of the last event. */
function createEye(
  simulation: Simulation,
  notes: readonly Note[],
  cachePeaks: Peaks,
  chance: Chance,
  reached: Map<string, number>,
) {
  const read = createPlacementReader();
  const reach = (kind: string): void => void reached.set(kind, (reached.get(kind) ?? 0) + 1);
  let last: Draw | null = null;
  return (turn: Note | undefined): Record<string, readonly string[]> => {
    const servers = truthOf(simulation).named('node', 'server');
    if (servers.length === 0) return {}; // an empty lab
    // Fast play keeps a choice of keys over several looks.
    const elapsedMs = oneOf(chance, [100, 100, undefined]);
    const placement = read(simulation.state, { servers, followed: [FOLLOWED], elapsedMs });
    const memories = memoriesOf(simulation);
    const draw = drawerOf(simulation, placement);
    const scenes = (turn ? sizes : [oneOf(chance, sizes)]).map(draw);
    const cards = scenes.flatMap((scene) => scene.cards);
    for (const { state } of cards.flatMap(({ keys }) => keys)) reach(state);
    if (scenes.some(({ squares }) => squares.length > 0)) reach('squares');
    if (scenes.some(({ vessels }) => vessels.length > 0)) reach('vessel');
    const places = sizes.flatMap((size, at) => {
      const before = turn && last?.(size);
      const scene = scenes[at];
      if (!turn || !before || !scene || !isComparable(before, scene)) return [];
      reach(turn.type);
      return wrongPlaces(before, scene, turn).map((why) => `${why}, ${size.width} px wide`);
    });
    last = draw;
    return {
      keys: [...placement.servers, ...cards].flatMap((shown) => wrongKeys(shown, memories)),
      choice: wrongChoice(placement, memories, simulation),
      squares: scenes.flatMap((scene) => wrongSquares(scene, memories, simulation)),
      traces: scenes.flatMap((scene) => wrongTraces(scene, notes, cachePeaks)),
      numbers: scenes.flatMap(wrongNumbers),
      bar: scenes.flatMap((scene) => wrongBar(scene, simulation)),
      places,
    };
  };
}

export function checkShards(seed: number, profile: ProfileName, reached: Map<string, number>): Finding[] {
  const chance = chanceFrom(seed + 1);
  const hasSpares = profile === 'plain' && deploymentOf(seed) === 'cluster' && seed % 3 === 0;
  const config: Partial<Config> = hasSpares ? { replicas: 2 } : {};
  const run = randomRun(seed, { profile, config });
  const { simulation, notes } = run;
  const cachePeaks = new Map<string, number>();
  const look = createEye(simulation, notes, cachePeaks, chance, reached);
  const sent = [] as TimedAction[];
  // One server gets a limit of its own, so that vessels stand beside other vessels, or beside none.
  const lines = profile === 'load' ? [`node n1 CONFIG SET maxmemory ${oneOf(chance, [3, 8, 20])}mb`] : [];
  const findings = new Map<string, Finding>();
  function judge(turn?: Note): void {
    for (const [kind, [wrong]] of Object.entries(look(turn))) {
      if (!wrong || findings.has(kind)) continue;
      const timeline = [...run.timeline, ...sent].toSorted((a, b) => a.at - b.at);
      findings.set(kind, {
        kind: `shards/${kind}`,
        transcript: transcriptOf({ ...run, timeline }, `seed ${seed}: ${wrong}`),
      });
    }
  }
  for (let next = EVERY, heard = 0; run.step(next);) {
    if (simulation.config.app === 'cache') countPeaks(cachePeaks, simulation);
    const news = notes.slice(heard);
    heard = notes.length;
    if (news.some(({ type }) => watched.has(type) || (type === 'keyMigrated' && chance(8) === 0)))
      judge(news.find(({ type }) => placed.includes(type)));
    if (simulation.now < next || simulation.nextAt() === simulation.now) continue;
    next += EVERY;
    judge();
    if (lines.length === 0)
      lines.push(...drawMoves(simulation.survey(), chance, simulation.config.deployment === 'cluster'));
    for (const action of lines.splice(0, 1).map(actionOf))
      if (simulation.act(action) === null) sent.push({ at: simulation.now, action });
  }
  return [...findings.values()];
}
