// The kept run is the one in which a person acted last: two tabs act, play, close and reload, and a model says what a new tab is offered.
// A tab that reloads all the time shows the same as one that never does.
// Each tab has its own copy of the page's modules, with the real engine.
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { create } from '../../../engine/index.ts';
import { readKept } from '../../../runs/share/kept.ts';
import type { KeptRun } from '../../../runs/share/kept.ts';
import { currentOf, revive } from '../../../runs/timeline/branches.ts';
import { createHost } from '../../../worker/host.ts';
import type { FromWorker } from '../../../worker/protocol.ts';
import type { StartOptions } from '../../store/index.ts';

function createStorage() {
  const items = new Map<string, string>();
  return {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, text: string) => void items.set(key, text),
    removeItem: (key: string) => void items.delete(key),
  };
}

async function importPage() {
  vi.resetModules();
  const store = await import('../../store/index.ts');
  const keeping = await import('./autosave.ts');
  const { returnToRun } = await import('../../store/saving/reopenRun.ts');
  const { runIdOf } = await import('../../store/saving/reloadState.ts');
  const history = await import('../../store/saving/tabRuns.ts');
  const reading = await import('../../store/saving/savedRuns.ts');
  const openRuns = await import('../../store/runs/openRuns.ts');
  const comparing = await import('../../store/runs/comparing.ts');
  return { ...store, ...openRuns, ...comparing, ...keeping, ...reading, ...history, returnToRun, runIdOf };
}

const nothing = () => undefined;
const modules = { left: await importPage(), right: await importPage() };

/** A browser tab. Globals belong to one tab at a time, so `focus` comes before each use. */
class Tab {
  private storage = createStorage();
  private entry: object | null = null;
  private frames: (() => void)[] = [];
  private wallMs = 0;
  private stopSaving: () => void = nothing;
  private onLeave: () => void = nothing;
  readonly page: typeof modules.left;
  /** The page's timer, which saves the run. */
  onSecond: () => void = nothing;

  constructor(page: typeof modules.left) {
    this.page = page;
  }

  focus(): this {
    vi.stubGlobal('sessionStorage', this.storage);
    const history = {
      state: this.entry,
      replaceState: (state: object) => (history.state = this.entry = state),
    };
    vi.stubGlobal('history', history);
    vi.stubGlobal('setInterval', (listener: () => void) => void (this.onSecond = listener));
    vi.stubGlobal('addEventListener', (type: string, listener: (event: Event) => void) => {
      this.onLeave = () => listener(new Event(type));
    });
    return this;
  }

  settle(): void {
    for (let i = 0; i < 10 || this.page.useStore.getState().isJumping; i++) {
      this.wallMs += 20;
      for (const frame of this.frames.splice(0)) frame();
    }
  }

  load(): void {
    this.start();
    this.settle();
  }

  private start(): void {
    const { controls, startAutosave, returnToRun, loadSavedRuns, tabRuns } = this.page;
    let say: (message: FromWorker) => void = nothing;
    const wall = { now: () => 0, sliceMs: 1, share: 0 };
    const host = createHost({ post: (message) => say(message), create, wall });
    const soon = (frame: () => void): void => void this.frames.push(frame);
    const begin = (first: Omit<StartOptions, 'remote'>): void =>
      controls.startPage({
        remote: { place: 'page', send: host.receive, listen: (next) => (say = next), close: nothing },
        clock: { now: () => this.wallMs, requestFrame: soon, soon, isHidden: () => false },
        playing: false,
        ...first,
      });
    const opening = { config: { deployment: 'standalone' }, seed: 1, timeline: [], from: 0, preset: null };
    tabRuns.clear();
    const { resumed, stored } = loadSavedRuns();
    this.frames = [];
    if (resumed)
      returnToRun(resumed, opening, (playback, first, beside) =>
        begin({ ...playback, opening: first, beside }),
      );
    else begin({ opening });
    this.stopSaving = startAutosave(stored);
  }

  leave(): void {
    const { opened } = this.page.useStore.getState();
    if (opened) this.page.setEntryRun(this.page.runIdOf(opened.world));
    this.onLeave();
    this.stopSaving();
  }

  /** Reloads the page, and returns before its engine has sent a frame. */
  reload(): void {
    this.leave();
    this.start();
  }

  /** Closes the tab, and opens a new one in its place. */
  close(): void {
    this.leave();
    this.storage = createStorage();
    this.entry = null;
    this.focus().load();
  }

  set(key: string, source = 'button'): void {
    vi.advanceTimersByTime(1);
    const { command, typeCommand, sendKeyFieldCommands } = this.page.controls;
    const argv = ['SET', key, '1'];
    if (source === 'keyField') void sendKeyFieldCommands([argv]);
    else if (source === 'terminal') void typeCommand('c1', argv);
    else command('c1', argv);
    this.settle();
  }

  play(): void {
    this.page.controls.play();
    this.settle();
    this.page.controls.pause();
    this.settle();
    this.onSecond();
  }
}

function openBrowser(): { left: Tab; right: Tab } {
  vi.stubGlobal('localStorage', createStorage());
  const tabs = { left: new Tab(modules.left), right: new Tab(modules.right) };
  for (const tab of Object.values(tabs)) tab.focus().load();
  return tabs;
}

const latestText = (): string => localStorage.getItem('hashslot.run') ?? '';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'] });
  vi.stubGlobal('location', { href: '/' });
  vi.stubGlobal('removeEventListener', nothing);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const otherWorld = { config: { deployment: 'standalone' }, seed: 2, timeline: [], from: 0, preset: null };
const link = { ...otherWorld, timeline: [{ at: 0 as never, action: { type: 'kill', id: 'n1' } as const }] };

const sources = ['button', 'terminal', 'keyField'];

/** What a person can do in a tab without acting on a run. */
const passiveSteps: Readonly<Record<string, (tab: Tab) => void>> = {
  play: (tab) => tab.play(),
  wait: (tab) => tab.onSecond(),
  close: (tab) => tab.close(),
  reload(tab) {
    tab.leave();
    tab.load();
  },
  goBack({ page }) {
    const kept = page.offeredRun();
    if (kept) page.reopenOfferedRun(kept);
  },
  world: ({ page }) => page.controls.openNewRun(otherWorld),
  link: ({ page }) => page.controls.openNewRun(link),
  rewind: ({ page }) => page.controls.seek(0),
  undo: ({ page }) => page.controls.undo(),
  startOver: ({ page }) => page.controls.startOver(),
  compare: ({ page }) => page.compareWith(otherWorld),
};

test('a new tab is offered the run with the last action, whatever both tabs have done since', async () => {
  const steps = fc.constantFrom(...sources, 'play', ...Object.keys(passiveSteps));
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.boolean(), steps), { maxLength: 20, size: 'max' }), (walk) => {
      const { left, right } = openBrowser();
      let lastKey: string | null = null;
      for (const [index, [isLeft, step]] of walk.entries()) {
        const tab = (isLeft ? left : right).focus();
        if (sources.includes(step)) tab.set((lastKey = `key${index}`), step);
        else passiveSteps[step]?.(tab);
        tab.settle();
      }
      for (const tab of walk.length % 2 ? [left, right] : [right, left]) tab.focus().leave();
      if (lastKey !== null) expect(latestText()).toContain(`SET ${lastKey} 1`);
    }),
    { seed: 7, numRuns: 60 },
  );
});

async function inTwoTabs(check: (older: Tab, newer: Tab) => void | Promise<void>): Promise<void> {
  const { left, right } = openBrowser();
  left.focus().set('old');
  left.play();
  right.focus().set('new');
  right.play();
  await check(left, right);
  for (const tab of [left, right]) tab.focus().leave();
}

test('the kept run follows the instant of its own tab, also after a reload', () =>
  inTwoTabs((older, newer) => {
    newer.focus().leave();
    newer.load();
    newer.play();
    older.focus().play();
    expect(readKept(latestText())?.at).toBe(newer.page.frames.current()?.at);
    expect(latestText()).toContain('SET new 1');
  }));

test('an action counts as the last one although the clock was set back', () =>
  inTwoTabs((older, newer) => {
    vi.setSystemTime(Date.now() - 3_600_000);
    older.focus().set('later');
    older.onSecond();
    newer.focus().play();
    expect(latestText()).toContain('SET later 1');
  }));

test('discarding an offer leaves the run that another tab has kept since', () =>
  inTwoTabs(async (older, newer) => {
    older.focus().close();
    expect(older.page.offeredRun()).toMatchObject<Partial<KeptRun>>({ seed: 1 });
    newer.focus().set('newest');
    newer.close();
    await older.focus().page.discardOfferedRun();
    expect(latestText()).toContain('SET newest 1');
  }));

test('where storage is forbidden, the page says so after the first action, and only once', () => {
  const { left, right } = openBrowser();
  const { useAutosave } = left.page;
  right.focus().leave();
  vi.stubGlobal('localStorage', undefined);
  left.focus().play();
  expect(useAutosave.getState().notice).toBe('none');
  left.set('first');
  left.onSecond();
  expect(useAutosave.getState().notice).toBe('shown');
  useAutosave.setState({ notice: 'closed' });
  left.set('second');
  left.leave();
  expect(useAutosave.getState().notice).toBe('closed');
});

type Page = Tab['page'];

const branchAt = ({ useStore }: Page, number: number) => {
  const { all } = revive(useStore.getState().branches);
  return all[number % all.length] ?? expect.fail();
};

/** The presses of a person in a paused run. `number` chooses among their targets. */
const presses: Readonly<Record<string, (page: Page, number: number) => void>> = {
  set: ({ controls }, number) => controls.command('c1', ['SET', `key${number}`, '1']),
  kill: ({ controls }) => controls.kill('n1'),
  seek: ({ controls }, number) => controls.seek(number * 300_000),
  undo: ({ controls }) => controls.undo(),
  redo: ({ controls }) => controls.redo(),
  switch: (page, number) => page.controls.switchToBranch(branchAt(page, number).id),
  name: (page, number) => page.controls.nameBranch(branchAt(page, number).id, `name ${number}`),
  startOver: ({ controls }) => controls.startOver(),
  compareWorld: (page) => page.compareWith(otherWorld),
  compareBranch(page, number) {
    const { id, actions } = branchAt(page, number);
    page.compareBranch(id, actions, number * 300_000);
  },
  stopComparing: ({ controls }) => controls.stopComparing(),
};

function screenOf({ front, beside, useStore, ...page }: Page) {
  const { all, current, undo, redo } = useStore.getState().branches;
  const panes = (page.isComparing() ? [front, beside] : [front]).map(({ state, frames }) => {
    const { at, end, hash } = frames.current() ?? expect.fail();
    const { actions } = currentOf(revive(state.getState().branches));
    return { actions, at, hash, end: state === useStore && end };
  });
  return { all, current, undo, redo, compared: page.comparedBranch(), panes };
}

test('a tab that reloads after a press, even before the engine has answered, shows what one without reloads does', async () => {
  const press = fc.record({
    name: fc.constantFrom('set', 'set', 'undo', 'seek', ...Object.keys(presses)),
    number: fc.nat(9),
    reloads: fc.nat(2),
    isAnswered: fc.boolean(),
  });
  await fc.assert(
    fc.property(fc.array(press, { maxLength: 16, size: 'max' }), async (walk) => {
      const { left, right } = openBrowser();
      for (const { name, number, reloads, isAnswered } of walk) {
        for (const tab of [left, right]) {
          presses[name]?.(tab.focus().page, number);
          tab.page.controls.pause();
          if (tab === left || isAnswered) tab.settle();
        }
        await Promise.resolve(); // each press is an event of its own
        for (let i = 0; i < reloads; i++) right.reload();
        right.settle();
        expect(screenOf(right.page)).toEqual(screenOf(left.page));
      }
      for (const tab of [left, right]) tab.focus().leave();
    }),
    { seed: 7, numRuns: 100 },
  );
});
