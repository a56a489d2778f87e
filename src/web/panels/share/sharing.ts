// A run in all forms in which it can be shared: link, file, Markdown, embed code, notes, ledger.
// Boundary: makes them from the run's answers; the dialog shows and copies them.
import { composeOf } from '../../../export/compose';
import type { Figure } from '../../../export/figure';
import type { Catalogue } from '../../../i18n';
import { printLink } from '../../../runs/share/codec';
import { FILE_ENDING, printFile } from '../../../runs/share/file';
import { presetNamed } from '../../../runs/share/presets';
import { limits } from '../../../runs/share/refusal';
import { RULES } from '../../../runs/share/rules';
import { mayFit } from '../../../runs/share/run';
import type { SharedRun } from '../../../runs/share/run';
import { setUpIn } from '../../../runs/share/sharedView';
import { markdownCode, pageAddress } from '../../../runs/share/snippet';
import type { SnippetOptions } from '../../../runs/share/snippet';
import { beside, controls, front, later, whenMissing, useStore } from '../../store';
import type { RunRecord } from '../../store';
import { authoredNow } from '../../store/marks';
import { figureViewOf, pageViewOf, shownView } from '../../store/views';
import { yoursEntries } from '../../store/yoursEntry';
import { toBytes } from '../../../runs/transcript/bytes';
import { isPlaying } from '../../ui/pausing';
import { saveBlob, saveFile } from '../../ui/saveFile';
import type { Replay } from '../../store/replay';
import { presetOf } from './config';
import { ledgerOf, notesOf, transcriptInParts } from './texts';
import { MAX_START_US, printKey, printQuery } from '../../../runs/share/query';
import type { Choices } from './useFigures';
import { DEFAULT_VERSION } from '../../../engine/versions';
import { versionsOfPreset } from '../../../runs/share/compared';

/** The present run, the one that is compared with it, and how they are shown; null when there is none. */
export async function currentRun(): Promise<SharedRun | null> {
  // The engine's record of a served run ends with what was shown.
  const received = useStore.getState().opened?.world.served?.actions.slice();
  const authored = authoredNow();
  const [record, other] = await Promise.all([controls.record(), controls.record(beside)]);
  if (!record) return null;
  const { speed, director, selection, settings } = useStore.getState();
  const panels = Object.entries(settings.panels).flatMap(([name, isOpen]) => (isOpen ? [name] : []));
  const view = { playing: isPlaying(), speed, director, selection, panels };
  const shared = (
    { hash, triple: { config, seed, timeline, end: at } }: RunRecord,
    { state }: typeof front,
  ): SharedRun => ({
    rules: RULES,
    config,
    seed,
    timeline,
    at,
    hash,
    view: { ...view, ...setUpIn(state.getState().run?.setUp) },
  });
  return {
    ...shared(record, front),
    ...authored,
    ...(received && { timeline: received }),
    ...(other && { beside: shared(other, beside) }),
  };
}

/** An address leaves the ring out where it is shown anyway. */
const named = (view: Choices['view'], usual: Choices['view']) =>
  view === 'ring' && view === usual ? null : view;
const namedOnPage = (view: Choices['view'], { config, timeline }: SharedRun) =>
  named(view, config.lab ? 'ring' : pageViewOf(presetOf(config, timeline), config.deployment));

/** Null when the run is too large for a link. */
export async function addressOf(run: SharedRun): Promise<string | null> {
  const link = await printLink(run);
  const state = useStore.getState();
  const isMixed = run.beside && [run, run.beside].some(({ config }) => config.deployment !== 'cluster');
  const view = isMixed ? state.view : namedOnPage(shownView(state), run); // then each world has its usual view
  const query = printQuery({ follow: state.followed, view });
  return link && `${location.href.split(/[?#]/)[0]}${query && `?${query}`}#${link}`;
}

const nameOf = ({ seed, at }: SharedRun, ending: string): string =>
  `hashslot-seed-${seed}-at-${Math.floor(at / 1000)}ms${ending}`;

/** A run with more than such a file may hold is saved as its transcript. False if the page cannot open that either. */
export async function saveRun(run: SharedRun, onProgress: (share: number) => void): Promise<boolean> {
  function draw(share: number): Promise<void> | null {
    onProgress(share);
    return document.hidden ? null : new Promise((resume) => setTimeout(resume)); // a hidden tab slows its timers down
  }
  const { followed } = useStore.getState();
  const view = { ...run.view, ...(followed !== null && { follow: printKey(followed) }) };
  const json = mayFit(run, limits.fileBytes)
    ? new Blob([printFile({ ...run, view })], { type: 'application/json' })
    : null;
  const fits = json !== null && json.size <= limits.fileBytes;
  const file = fits ? json : new Blob(await transcriptInParts(run, draw), { type: 'text/plain' });
  saveBlob(nameOf(run, fits ? FILE_ENDING : '.txt'), file);
  return file.size <= limits.transcriptBytes;
}

/** The file of a pasted deployment also says what was assumed. */
export async function saveCompose({ config }: SharedRun, words: Catalogue, hasNames: boolean): Promise<void> {
  const { opened } = useStore.getState();
  if (opened && yoursEntries.has(opened.world.timeline))
    (await later(() => import('../yourCluster/taking'), whenMissing('export'))).saveCompose(
      words,
      config,
      hasNames,
    );
  else saveFile('compose.yaml', 'application/yaml', toBytes(composeOf(config).compose));
}

export async function saveNotes(shared: Replay, format: 'text' | 'json'): Promise<void> {
  const bytes = toBytes(await notesOf(shared, format));
  if (format === 'text') saveFile(nameOf(shared.run, '-notes.txt'), 'text/plain', bytes);
  else saveFile(nameOf(shared.run, '-notes.jsonl'), 'application/jsonl', bytes);
}

export const saveLedger = async (shared: Replay): Promise<void> =>
  saveFile(nameOf(shared.run, '-ledger.csv'), 'text/csv', await ledgerOf(shared));

export const pictureName = (run: SharedRun, { view, moves, until }: Choices, ending: string): string =>
  nameOf({ ...run, at: until }, `${moves ? '-moving' : view === 'ring' ? '' : `-${view}`}${ending}`);

/** The picture, beside the text, as a link to the run. */
export async function markdownOf(
  run: SharedRun,
  choices: Choices,
  { alt, words }: { alt: string; words: Catalogue },
): Promise<string> {
  const { moves, from, until } = choices;
  const link = await printLink(run);
  const t = startAt(moves ? Math.min(from, until) : until);
  const query = {
    t,
    view: namedOnPage(choices.view, run),
    autoplay: moves,
    lang: words.language,
    follow: useStore.getState().followed,
  };
  const address = link && pageAddress({ page: location.href, query, link });
  return markdownCode({ file: pictureName(run, choices, '.svg'), alt }, address);
}

/** Null for an instant that an address cannot name. The link's own counts then. */
const startAt = (us: number): number | null => (us <= MAX_START_US ? us : null);

/** How a live figure behaves. */
export interface Readers {
  readonly plays: boolean;
  readonly loops: boolean;
  /** The lines of a transcript that they may use; null: anything. */
  readonly actions: readonly string[] | null;
}

interface Embedded {
  readonly link: string;
  readonly still: Figure;
  readonly choices: Choices;
  readonly readers: Readers;
  readonly words: Catalogue;
}

/** If no person has done anything, the scenario by its name, else the whole run; either is as fast as on the page. */
export function snippetOf(
  run: SharedRun,
  { link, still, choices, readers, words }: Embedded,
): SnippetOptions {
  const { run: info, settings, followed } = useStore.getState();
  const preset = presetNamed(info?.preset ?? '');
  const isUntouched = preset !== null && run.timeline.length === preset.timeline.length;
  const { speed, director, selection } = run.view;
  const { preload } = run.config;
  const version = versionsOfPreset({ ...run, preset: preset?.name ?? null });
  const { moves, from, until } = choices;
  const shown = {
    speed: director ? null : speed,
    selected: selection !== null && /^[a-z]\d+$/.test(selection) ? selection : null,
  };
  return {
    page: location.href,
    query: {
      ...(isUntouched && { scenario: preset.name, seed: run.seed, ...shown }),
      ...(isUntouched && preload !== preset.config.preload && { preload }),
      ...(isUntouched &&
        !version.includes(preset.config.version ?? DEFAULT_VERSION) && {
          version: version[0] ?? run.config.version,
        }),
      t: startAt(moves ? Math.min(from, until) : until),
      until: moves ? startAt(until) : null,
      view: named(choices.view, figureViewOf(isUntouched ? preset.name : null)),
      autoplay: readers.plays,
      loop: (moves && readers.loops) || null,
      actions: readers.actions,
      theme: settings.theme === 'auto' ? null : settings.theme,
      lang: words.language,
      follow: followed,
    },
    link: isUntouched ? null : link,
    title: words.labels.frameTitle(preset ? words.labels.presets[preset.name] : still.title),
    picture: { file: pictureName(run, { ...choices, moves: false }, '.svg'), alt: still.alt },
  };
}
