// How long a headline stands while something is still to come, in wall seconds at the default pace. A visitor opens a scenario and
// takes each step that it suggests. Boundary: calls the host itself, and counts wall time by hand.
import { create, parseConfig } from '../../../engine/index.ts';
import type { Config } from '../../../engine/index.ts';
import type { Note } from '../../../engine/record.ts';
import { catalogue } from '../../../i18n/en/index.ts';
import type { Preset } from '../../../runs/scenarios/presets.ts';
import { scenarios } from '../../../runs/scenarios/index.ts';
import { isSentinel, isServer } from '../../../story/state/servers.ts';
import { offerContextOf } from '../../../offers/actions/context.ts';
import { scriptEndOf } from '../../../story/state/guide.ts';
import { matchesStep, rankOffers } from '../../../offers/suggestions/ranking.ts';
import { openingKill } from '../../../offers/suggestions/guideProgress.ts';
import type { NodeView } from '../../../story/state/run.ts';
import { runMetricsOf, firstBriefNoteNumber, firstRecentNoteNumber } from '../../../story/state/facts.ts';
import type { RunFacts } from '../../../story/state/facts.ts';
import { sentenceOf } from '../../../story/sentence/index.ts';
import { createHost } from '../../../worker/host.ts';
import type { Frame, FromWorker } from '../../../worker/protocol.ts';
import { noteWeightOf } from '../../../worker/director/weights.ts';

interface Wait {
  readonly headline: string;
  readonly seconds: number;
}

interface Visit {
  /**
   * Each headline that an event has ended, with its duration. A growing number in it makes no new headline.
   */
  readonly waits: readonly Wait[];
  /** The wall seconds from the visitor's step to the first lost write; Infinity if none is lost. */
  readonly untilLoss: number;
}

const RUN = 1;
/** The length of a tick, in wall ms. While nothing is awaited, longer ticks save time. */
const TICK_MS = 50;
const CALM_TICK_MS = 1000;
/** The visitor takes the next step after so many wall seconds without news. */
const PATIENCE = 45;
/** The most wall seconds between two steps, for runs in which the same events repeat for ever. */
const MAX_STEP_SECONDS = 70;
/** A headline that changes later than this after an event has only grown old, wall seconds. */
const AFTER_EVENT = 1.5;

function open({ name, config: given, seed, timeline, from }: Preset) {
  const config = parseConfig(given) as Config;
  const run = { number: RUN, preset: name, config, seed, processes: [] };
  const scriptEnd = scriptEndOf(name);
  const nodes = new Map<number, NodeView>();
  const frames: Frame[] = [];
  const post = (message: FromWorker): void => {
    if (message.type === 'frame') frames.push(message.frame);
  };
  const host = createHost({ post, create, wall: { now: () => 0, sliceMs: Infinity, share: 0 } });
  host.receive({ type: 'open', run: RUN, config, seed, timeline, from, scriptEnd });
  let kept: Pick<RunFacts, 'ring' | 'outlook' | 'cuts' | 'notes'> = {
    ring: [],
    outlook: [],
    cuts: [],
    notes: [],
  };
  function tick(elapsed: number) {
    host.receive({ type: 'tick', run: RUN, elapsed });
    const frame = frames.pop() as Frame;
    for (const node of frame.nodes) nodes.set(node.index, node);
    const notes: readonly Note[] = [...(frame.reset ? [] : kept.notes), ...frame.notes];
    kept = {
      ring: frame.ring ?? kept.ring,
      outlook: frame.outlook ?? kept.outlook,
      cuts: frame.cuts ?? kept.cuts,
      notes,
    };
    const all = [...nodes.values()];
    const known: RunFacts = {
      ...kept,
      ...runMetricsOf(frame.totals, frame.clients),
      run,
      nodes: all.filter(isServer),
      sentinels: all.filter(isSentinel),
      justFrom: firstBriefNoteNumber(notes, frame.at),
      recentFrom: firstRecentNoteNumber(notes, frame.at),
    };
    return { frame, known };
  }
  return { host, tick };
}

export function visit(preset: Preset): Visit {
  const { host, tick } = open(preset);
  const steps = [...scenarios[preset.name].guide.steps];
  const waits: Wait[] = [];
  let headline = '';
  let wall = 0;
  let since = 0;
  let stepAt = 0;
  let eventAt = -Infinity;
  let elapsed = TICK_MS;
  let untilLoss = Infinity;
  for (;;) {
    const { frame, known } = tick(elapsed);
    wall += elapsed / 1000;
    elapsed =
      frame.isWaiting || frame.holding > 0 || frame.at < scriptEndOf(preset.name) ? TICK_MS : CALM_TICK_MS;
    if (!frame.reset && frame.notes.some(({ type }) => noteWeightOf(type).hold > 0)) eventAt = wall;
    if (frame.totals.writesLost > 0 && untilLoss === Infinity) untilLoss = wall - stepAt;
    const next = sentenceOf(known, catalogue, { mode: 'playground' }).headline.replaceAll(
      /\b\d[\d.,]*/g,
      '#',
    );
    if (next !== headline) {
      if (wall - eventAt <= AFTER_EVENT) waits.push({ headline, seconds: wall - since });
      [headline, since] = [next, wall];
    }
    if (wall - Math.max(stepAt, eventAt) < PATIENCE && wall - stepAt < MAX_STEP_SECONDS) continue;
    const step = steps.shift();
    const context = offerContextOf({ ...known, nodes: [...known.nodes, ...known.sentinels] });
    const prompt = openingKill(context, { notes: known.notes, preset: preset.name });
    const offer =
      step && [...(prompt ? [prompt] : []), ...rankOffers(context, preset.name)].find(matchesStep(step));
    if (!offer) return { waits, untilLoss };
    for (const action of offer.actions) host.receive({ type: 'act', run: RUN, action });
    [since, stepAt, elapsed] = [wall, wall, TICK_MS];
  }
}
