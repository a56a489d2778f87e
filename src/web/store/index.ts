// The page's store. Panels read it with `useStore(select)` and `useLive(select)`, the stage with `frames.subscribe`.
// All of them act through `controls`. Boundary: no React, no DOM, no logic.
//
//   useStore(select) / useStore.getState() / .subscribe  State: changes only when something happened
//   useLive(select) / useLive.getState()                 Live: clock, totals, clients; at most five times a second
//   frames.subscribe(listener) -> unsubscribe            Latest: once per frame, outside React
//   frames.current() -> Latest | null
//   front, beside                                        the rooms of two compared runs; the names above are those of the front
//   controls.start({ remote, … })                        once, by a main.tsx; see Start in opening.ts
//   controls.perform(action)                             any action: panels/act makes them from its offers
//   controls.kill(id) cut(from, to)
//   controls.command(id, argv)                           `id`: c1 follows redirects, n1 does not
//   controls.operate(argv)                               redis-cli --cluster
//   controls.type(id, line) interrupt(id) hangup(id)     terminals: t1 …
//   controls.workload({ rate, keys, reads })
//   controls.openPreset(name) openConfig(config, seed) open(opening) openAt(pace, opening) again() newSeed()
//   controls.compareWith(opening) stopComparing()        both begin anew, share one clock and get the same actions
//   controls.look(room, question)                        a promise of the answer (engine/insight); null when the run is closed
//   controls.record()                                    a promise of the run as it can be shared
//   controls.play() pause() toggle() speed(x) director(on) step(by, back) seek(at) watchAgain() startOver()
//   controls.isSeeking() sleep(on)                       a page that nobody sees sleeps
//   controls.undo() redo() switchTo(branch) nameBranch(branch, name) compareBranch(branch, …)
//   controls.seeAs(name | null, room) believe(…)         draws the stage as one process believes it to be
//   controls.show(panel)                                 the story, details or a tool, beside the scene
//   controls.goHome()                                    closes a tool
//   controls.retell(opening, until) nameLesson(lesson)   another timeline of the same world; see retelling.ts
//   controls.present(on)                                 shows the page as a slide
//   controls.select(name | null) highlight(highlight | null) set(settings) dismissProblem()
export type { Belief, Highlight, Live, Latest, Problem, RunInfo, Settings, Shared, State } from './state';
export type {
  ClientView,
  NodeView,
  Outlook,
  Range,
  Segment,
  SentinelView,
  ServerView,
  Totals,
} from '../../engine/survey/view';
export type { BranchList, FlightKind, StepBy, Strip } from '../../worker/protocol';
export type { Exchange, Hop } from '../../worker/wording';
export type { Note, NoteType } from '../../engine/record';
export type { Feed } from './frames';
export type { Room } from './stores';
export type {
  AnswerTo,
  Beliefs,
  Dispute,
  Held,
  KeySlot,
  KeysPage,
  LedgerPage,
  Question,
  Report,
  SaidLine,
  SeenDisk,
  SeenEnd,
  SeenKey,
  SeenLink,
  SeenMessage,
  SeenSetting,
  SlotMap,
  StreamTail,
} from '../../engine';
export { atNextTry, later, sayMissing } from './later';
export type { Start } from './opening';
export type { LessonPlace, Opening } from './session';
export type { RunRecord } from './look';
export { homeOf, panelOf, tools } from './panel';
export type { Panel, Tool } from './panel';
export { MAX_NOTES } from './state';
export { beside, front, frames, useLive, useLiveOf, useStateOf, useStore } from './stores';
export * as controls from './controls';
export { nodeByName, noteByNumber } from './selectors';
