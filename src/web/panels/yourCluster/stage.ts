// Shows the audited deployment on the stage: paused with its verdict, or playing one of its runs.
import { auditTexts } from '../../../audit/texts';
import { applies, crashOf, partitionsOf, presentOf, unsimulatedIn } from '../../../audit/verdict';
import type { Model, Scenario } from '../../../audit/verdict';
import type { Config } from '../../../engine';
import type { Instant } from '../../../engine/record';
import { isWaitForLoss, resultOf, verdictNow } from '../../../audit/trials/rows';
import type { LossRow } from '../../../audit/trials/rows';
import { describeMistake, isMistake, parseTranscript } from '../../../runs/transcript';
import { printScenario } from '../../../audit/trials/printScenario';
import { carryOutScript } from '../../../worker/page/background';
import * as controls from '../../store/controls';
import { send, session } from '../../store/session';
import type { Message, Opening } from '../../store/session';
import type { StageVerdict } from '../../store/state';
import { frames, useStore } from '../../store/stores';
import { keepAddress, yoursEntries } from '../../store/yoursEntry';
import { fail, useYours } from './state';
import type { Yours } from './state';

/**
 * Returns the function that gives the stage the verdict's headline and highlights. It caches its result for
 * each language, since the stage calls it on every frame.
 */
function stageVerdictOf({ audit, rows, summaries, open }: Yours): StageVerdict | null {
  if (!audit) return null;
  const { verdict, summary } = verdictNow(audit, rows, summaries);
  const row = rows.losses.find(({ key }) => key === open);
  const loss = row?.loss ?? (verdict.type === 'fatal' ? verdict.loss : null);
  const cache = new Map<string, ReturnType<StageVerdict>>();
  return ({ language }) => {
    const texts = auditTexts[language].yours;
    const cached = cache.get(language);
    if (cached) return cached;
    const { title: headline, line } = texts.verdict(audit, verdict, summary);
    // Without a loss, the centre needs its own text. It would otherwise show the last command that set up the
    // pasted state.
    const centre = loss ? texts.centre(loss, row?.fault ?? 'crash') : texts.present;
    // These masters are highlighted: the engine cannot imitate every refusal, so they would look healthy.
    const { now } = audit;
    const troubled =
      now.rule === 'refusing' || now.rule === 'unreached' || now.rule === 'cutOff' ? now.masters : [];
    const whatIf = { names: loss?.cases[0].names ?? troubled, ...centre, symptoms: texts.symptoms };
    cache.set(language, { headline, line, whatIf });
    return { headline, line, whatIf };
  };
}

useYours.subscribe((now, before) => {
  const isSame = now.open === before.open && now.rows === before.rows;
  const stuck = ({ summaries }: Yours): boolean => [...summaries.values()].some((one) => one.stuck > 0);
  if (useStore.getState().verdict && !(isSame && (now.summaries === before.summaries || !stuck(now))))
    useStore.setState({ verdict: stageVerdictOf(now) });
});

// The verdict describes the pasted state, so it is removed when time moves or the user acts.
frames.subscribe(({ run, playing, at }) => {
  const { verdict, strip } = useStore.getState();
  if (!verdict || run !== session.front?.run) return;
  const { from, timeline } = session.front.opening;
  if (playing || at > from || strip.actions.length > timeline.length) useStore.setState({ verdict: null });
});

type Prepared = Opening & { readonly config: Config };

/**
 * Returns how to open a scenario with a seed, just before its loss. The scenario is run once to learn when
 * each action happens, since commands wait for their replies and the seed chooses the waits.
 */
async function openingOf(scenario: Scenario, seed: number): Promise<Prepared> {
  const script = parseTranscript(printScenario(scenario, seed));
  if (isMistake(script)) throw new Error(describeMistake(script));
  const done = await carryOutScript(script);
  if ('mistake' in done) throw new Error(describeMistake(done.mistake));
  const { config, timeline, end } = done.triple;
  const lostAt = done.instants[script.lines.findIndex(({ text }) => isWaitForLoss(text))];
  const setUp = timeline.map(({ at }) => at).filter((at) => at < (lostAt ?? Infinity));
  return {
    config,
    seed,
    timeline,
    setUp,
    from: lostAt === undefined ? end : lostAt - BEFORE_US,
    preset: null,
  };
}

const BEFORE_US = 500_000;

/** The id of the latest request to open a run. A result that arrives for an earlier one is ignored. */
let asked = 0;

const markAsOurs = ({ timeline }: Opening, isRun: boolean): void =>
  void yoursEntries.set(timeline, { yours: useYours.getState().key, isRun });

// Without the verdict, the stage lists the damage that is not simulated. The run could otherwise be taken for
// the real servers.
useStore.subscribe(({ verdict, opened }, before) => {
  if (verdict === before.verdict && opened === before.opened) return;
  const { audit } = useYours.getState();
  const facts =
    audit && !verdict && opened && yoursEntries.has(opened.world.timeline) ? unsimulatedIn(audit) : [];
  useStore.setState({
    unsimulated: facts.length > 0 ? ({ language }) => auditTexts[language].yours.unsimulated(facts) : null,
  });
});

function onLeave(): void {
  const world = useStore.getState().opened?.world;
  keepAddress(world !== undefined && yoursEntries.has(world.timeline));
}
// A browser may discard a hidden tab without another event, so the URL is saved when the tab is hidden.
addEventListener('visibilitychange', onLeave);
addEventListener('pagehide', onLeave);

function standStill(opening: Opening): void {
  markAsOurs(opening, false);
  useStore.setState({ playing: false });
  if (!controls.open(opening)) useStore.setState({ verdict: stageVerdictOf(useYours.getState()) });
}

/** Resolves when the run that the user asked to watch has been prepared. It never rejects. */
let watching = Promise.resolve();

/**
 * Opens the pasted state on the stage, paused and with its verdict. Dead servers show at once. Other damage
 * has to be simulated first, and the user's actions are postponed until then.
 */
export function showVerdict(): void {
  const model = useYours.getState().audit?.model;
  if (!model) return;
  asked++;
  useYours.setState({ isPreparing: false });
  const present = presentOf(model);
  const timeline = model.stopped.map((id) => ({ at: 0 as Instant, action: { type: 'kill', id } as const }));
  const postponed: Message[] | null = present.lines.every((line) => line.startsWith('run ')) ? null : [];
  standStill({
    config: present.config,
    seed: 1,
    timeline,
    setUp: timeline.map(({ at }) => at),
    from: 0,
    preset: null,
    ...(postponed && { postponed }),
  });
  if (postponed) completeDamage(present, postponed).catch(fail);
}

/** Simulates the damage of the pasted state, opens the result, and sends the messages that were postponed. */
async function completeDamage(present: Scenario, postponed: readonly Message[]): Promise<void> {
  const opening = await openingOf(present, 1);
  await watching;
  if (session.front?.opening.postponed !== postponed) return;
  standStill(opening);
  for (const message of postponed) send(message);
}

/** Returns a scenario without the waits after its last action, which add nothing to the timeline. */
function untilLastAction(scenario: Scenario): Scenario {
  const last = scenario.lines.findLastIndex((line) => !line.startsWith('run ') || isWaitForLoss(line));
  return { ...scenario, lines: scenario.lines.slice(0, last + 1) };
}

/** Plays a scenario from just before its loss, alone or side by side with another. */
export function watch(scenario: Scenario, seed: number, beside?: Scenario): void {
  const requestId = ++asked;
  const { runs } = session;
  useYours.setState({ isPreparing: true, failure: null });
  const prepare = (one: Scenario) => openingOf(untilLastAction(one), seed);
  const play = async (): Promise<void> => {
    const [first, other] = await Promise.all([prepare(scenario), beside ? prepare(beside) : null]);
    if (requestId !== asked) return;
    useYours.setState({ isPreparing: false });
    markAsOurs(first, true);
    if (runs === session.runs) controls.openAt({ playing: true, speed: 1, director: true }, first, other);
  };
  watching = play().catch(fail);
}

/**
 * Returns the row of the loss that a fatal verdict names, and the seed of its worst run. Returns null for any
 * other verdict.
 */
function fatalRunOf({
  audit,
  rows,
  summaries,
}: Yours): { readonly row: LossRow; readonly seed: number } | null {
  const verdict = audit && verdictNow(audit, rows, summaries).verdict;
  const row = rows.crashes.find(({ loss }) => verdict?.type === 'fatal' && loss === verdict.loss);
  return row ? { row, seed: resultOf(row, summaries).summary?.outage.seed ?? 1 } : null;
}

/**
 * Returns the row and the seed of the loss that the stage highlights: the expanded row, or else the
 * verdict's.
 */
export function shownRunOf(state: Yours): ReturnType<typeof fatalRunOf> {
  const { audit, rows, summaries, open } = state;
  const row = rows.losses.find(({ key }) => key === open);
  const fatal = fatalRunOf(state);
  if (!audit || !row || (row.loss === fatal?.row.loss && row.fault === 'crash')) return fatal;
  if (!applies(audit.model, row.loss.ruling)) return null;
  return { row, seed: resultOf(row, summaries).summary?.typical ?? 1 };
}

/** Returns how to open the run of a fatal verdict just before its loss, or null for any other verdict. */
export async function fatalOpening(): Promise<Prepared | null> {
  const state = useYours.getState();
  const run = fatalRunOf(state);
  return state.audit && run && openingOf(untilLastAction(scenarioOf(state.audit.model, run.row)), run.seed);
}

/**
 * Returns the scenario to play for a row. A measured row repeats its trial exactly. In the others the
 * workload keeps running, so that the clients' errors can be seen.
 */
export function scenarioOf(model: Model, { outside, loss, fault }: LossRow): Scenario {
  if (outside) return outside.scenario;
  const { names } = loss.cases[0];
  const { config, lines, canLoseWrites } =
    fault === 'partition' ? partitionsOf(model, names).outside : crashOf(model, names, fault);
  return {
    config: { ...config, rate: model.rate },
    lines: lines.filter((line) => line !== 'workload rate=0'),
    canLoseWrites,
  };
}
