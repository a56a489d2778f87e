// The kept run is the one in which a person acted last: two tabs act, play, close and reload, and a model says what a new tab is offered.
// Each tab has its own copy of the page's modules, with the real engine.
import fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { create } from '../../../engine';
import { readKept } from '../../../runs/share/kept';
import type { KeptRun } from '../../../runs/share/kept';
import { createHost } from '../../../worker/host';
import type { FromWorker } from '../../../worker/protocol';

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
  const store = await import('../../store');
  const keeping = await import('./autosave');
  const { resumeAfterReload } = await import('../../app/resumeAfterReload');
  const reading = await import('../../store/savedRuns');
  return { ...store, ...keeping, ...reading, resumeAfterReload };
}

const nothing = () => undefined;
const modules = { left: await importPage(), right: await importPage() };

/** A browser tab. Globals belong to one tab at a time, so `focus` comes before each use. */
class Tab {
  private storage = createStorage();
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
    vi.stubGlobal('setInterval', (listener: () => void) => void (this.onSecond = listener));
    vi.stubGlobal('addEventListener', (_: string, listener: () => void) => (this.onLeave = listener));
    return this;
  }

  settle(): void {
    for (let i = 0; i < 10; i++) {
      this.wallMs += 20;
      for (const frame of this.frames.splice(0)) frame();
    }
  }

  load(navigation: 'navigate' | 'reload'): void {
    const { controls, startAutosave, resumeAfterReload, runToReturnTo, findKept } = this.page;
    vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type: navigation } as never]);
    let say: (message: FromWorker) => void = nothing;
    const wall = { now: () => 0, sliceMs: 1, share: 0 };
    const host = createHost({ post: (message) => say(message), create, wall });
    const soon = (frame: () => void): void => void this.frames.push(frame);
    const begin = (first: Pick<Parameters<typeof controls.startPage>[0], 'opening'>): void =>
      controls.startPage({
        remote: { place: 'page', send: host.receive, listen: (next) => (say = next), close: nothing },
        clock: { now: () => this.wallMs, requestFrame: soon, soon, isHidden: () => false },
        playing: false,
        ...first,
      });
    const opening = { config: { deployment: 'standalone' }, seed: 1, timeline: [], from: 0, preset: null };
    const handed = runToReturnTo();
    this.frames = [];
    if (!handed || !resumeAfterReload(handed, { opening }, begin)) begin({ opening });
    this.settle();
    this.stopSaving = startAutosave(findKept());
  }

  leave(): void {
    this.onLeave();
    this.stopSaving();
  }

  /** Closes the tab, and opens a new one in its place. */
  close(): void {
    this.leave();
    this.storage = createStorage();
    this.focus().load('navigate');
  }

  set(key: string, source = 'button'): void {
    vi.advanceTimersByTime(1);
    const { command, typeCommand, sendKeyFieldCommand } = this.page.controls;
    const argv = ['SET', key, '1'];
    if (source === 'keyField') sendKeyFieldCommand(argv);
    else (source === 'terminal' ? typeCommand : command)('c1', argv);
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
  for (const tab of Object.values(tabs)) tab.focus().load('navigate');
  return tabs;
}

const latestText = (): string => localStorage.getItem('hashslot.run') ?? '';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'] });
  vi.stubGlobal('location', { href: '/' });
  vi.stubGlobal('history', { state: null });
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
    tab.load('reload');
  },
  goBack({ page }) {
    const kept = page.offeredRun.getState();
    if (kept) page.reopenKeptRun(kept);
  },
  world: ({ page }) => page.controls.openNewRun(otherWorld),
  link: ({ page }) => page.controls.openNewRun(link),
  rewind: ({ page }) => page.controls.seek(0),
  undo: ({ page }) => page.controls.undo(),
  startOver: ({ page }) => page.controls.startOver(),
  compare: ({ page }) => page.controls.compareWith(otherWorld),
};

test('a new tab is offered the run with the last action, whatever both tabs have done since', () => {
  const steps = fc.constantFrom(...sources, 'play', ...Object.keys(passiveSteps));
  fc.assert(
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
    newer.load('reload');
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
    expect(older.page.offeredRun.getState()).toMatchObject<Partial<KeptRun>>({ seed: 1 });
    newer.focus().set('newest');
    newer.close();
    await older.focus().page.discardOfferedRun();
    expect(latestText()).toContain('SET newest 1');
  }));

test('where storage is forbidden, the page says so after the first action, and only once', () => {
  const { left, right } = openBrowser();
  const { storageNotice } = left.page;
  right.focus().leave();
  vi.stubGlobal('localStorage', undefined);
  left.focus().play();
  expect(storageNotice.getState()).toBe('none');
  left.set('first');
  left.onSecond();
  expect(storageNotice.getState()).toBe('shown');
  storageNotice.setState('closed', true);
  left.set('second');
  left.leave();
  expect(storageNotice.getState()).toBe('closed');
});
