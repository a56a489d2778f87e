// A person's own cluster on the stage: standing still under its verdict, or playing one of its runs.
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

/** The stage asks with every frame, so the answer is kept. */
function stageVerdictOf({ audit, rows, summaries, open }: Yours): StageVerdict | null {
  if (!audit) return null;
  const { verdict, summary } = verdictNow(audit, rows, summaries);
  const row = rows.losses.find(({ key }) => key === open);
  const loss = row?.loss ?? (verdict.type === 'fatal' ? verdict.loss : null);
  const said = new Map<string, ReturnType<StageVerdict>>();
  return ({ language }) => {
    const texts = auditTexts[language].yours;
    const known = said.get(language);
    if (known) return known;
    const { title: headline, line } = texts.verdict(audit, verdict, summary);
    // Without a loss, the centre would show the last command that brought the world into the pasted state.
    const centre = loss ? texts.centre(loss, row?.fault ?? 'crash') : texts.present;
    // The engine cannot imitate every refusal, so these masters would look healthy.
    const { now } = audit;
    const troubled =
      now.rule === 'refusing' || now.rule === 'unreached' || now.rule === 'cutOff' ? now.masters : [];
    const whatIf = { names: loss?.cases[0].names ?? troubled, ...centre, symptoms: texts.symptoms };
    said.set(language, { headline, line, whatIf });
    return { headline, line, whatIf };
  };
}

useYours.subscribe((now, before) => {
  const isSame = now.open === before.open && now.rows === before.rows;
  const stuck = ({ summaries }: Yours): boolean => [...summaries.values()].some((one) => one.stuck > 0);
  if (useStore.getState().verdict && !(isSame && (now.summaries === before.summaries || !stuck(now))))
    useStore.setState({ verdict: stageVerdictOf(now) });
});

// The verdict is about the pasted state. It gives way when time moves, or when somebody acts.
frames.subscribe(({ run, playing, at }) => {
  const { verdict, strip } = useStore.getState();
  if (!verdict || run !== session.front?.run) return;
  const { from, timeline } = session.front.opening;
  if (playing || at > from || strip.actions.length > timeline.length) useStore.setState({ verdict: null });
});

type Prepared = Opening & { readonly config: Config };

/** Commands wait for their replies, and a seed chooses waits, so a scenario is carried out once to know when each action comes. */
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

/** Counts what was asked for, so that an answer that comes late opens nothing. */
let asked = 0;

const markAsOurs = ({ timeline }: Opening, isRun: boolean): void =>
  void yoursEntries.set(timeline, { yours: useYours.getState().key, isRun });

// Without the verdict above it, a run that lacks some of the damage would pass for the real servers.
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
// A browser may discard a hidden tab without a further event.
addEventListener('visibilitychange', onLeave);
addEventListener('pagehide', onLeave);

function standStill(opening: Opening): void {
  markAsOurs(opening, false);
  useStore.setState({ playing: false });
  if (!controls.open(opening)) useStore.setState({ verdict: stageVerdictOf(useYours.getState()) });
}

/** The run that is being prepared for watching. It never fails. */
let watching = Promise.resolve();

/** The dead are shown at once. Other damage follows when it has been carried out, and until then the world does not move. */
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

async function completeDamage(present: Scenario, postponed: readonly Message[]): Promise<void> {
  const opening = await openingOf(present, 1);
  await watching;
  if (session.front?.opening.postponed !== postponed) return;
  standStill(opening);
  for (const message of postponed) send(message);
}

/** What is left to wait for after the last action changes nothing in the timeline. */
function untilLastAction(scenario: Scenario): Scenario {
  const last = scenario.lines.findLastIndex((line) => !line.startsWith('run ') || isWaitForLoss(line));
  return { ...scenario, lines: scenario.lines.slice(0, last + 1) };
}

/** Plays a run from just before its loss, alone or beside another. */
export function watch(scenario: Scenario, seed: number, beside?: Scenario): void {
  const mine = ++asked;
  const { runs } = session;
  useYours.setState({ isPreparing: true, failure: null });
  const prepare = (one: Scenario) => openingOf(untilLastAction(one), seed);
  const play = async (): Promise<void> => {
    const [first, other] = await Promise.all([prepare(scenario), beside ? prepare(beside) : null]);
    if (mine !== asked) return;
    useYours.setState({ isPreparing: false });
    markAsOurs(first, true);
    if (runs === session.runs) controls.openAt({ playing: true, speed: 1, director: true }, first, other);
  };
  watching = play().catch(fail);
}

/** The row of the loss that the verdict names, and the run that shows it. */
function fatalRunOf({
  audit,
  rows,
  summaries,
}: Yours): { readonly row: LossRow; readonly seed: number } | null {
  const verdict = audit && verdictNow(audit, rows, summaries).verdict;
  const row = rows.crashes.find(({ loss }) => verdict?.type === 'fatal' && loss === verdict.loss);
  return row ? { row, seed: resultOf(row, summaries).summary?.outage.seed ?? 1 } : null;
}

/** The loss that the picture shows: that of the open row, else that of the verdict. */
export function shownRunOf(yours: Yours): ReturnType<typeof fatalRunOf> {
  const { audit, rows, summaries, open } = yours;
  const row = rows.losses.find(({ key }) => key === open);
  const fatal = fatalRunOf(yours);
  if (!audit || !row || (row.loss === fatal?.row.loss && row.fault === 'crash')) return fatal;
  if (!applies(audit.model, row.loss.ruling)) return null;
  return { row, seed: resultOf(row, summaries).summary?.typical ?? 1 };
}

/** The run of the verdict, from just before its loss. */
export async function fatalOpening(): Promise<Prepared | null> {
  const yours = useYours.getState();
  const run = fatalRunOf(yours);
  return yours.audit && run && openingOf(untilLastAction(scenarioOf(yours.audit.model, run.row)), run.seed);
}

/** A measured run is repeated exactly. In the others, clients go on, so that their errors can be seen. */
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
