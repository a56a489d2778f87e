// The formats that the Share dialog copies or downloads: when each is available, and how it is made.
// Boundary: the link, the run's file and the figure have sections of their own.
import type { AuditExports } from '../../../audit/page/lazy.ts';
import { importScreenPicture } from '../../../figures/page/lazy.ts';
import type { Catalogue } from '../../../i18n/index.ts';
import { takeAlongTextsOf } from '../../../i18n/lazy/takeAlong.ts';
import type { ExportName } from '../../../i18n/texts/panels/takeAlong.ts';
import type { Both } from '../../../runs/comparison/result.ts';
import type { Hidden } from '../../../runs/privacy/privateNames.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { lazyImport, loadFailureReporter } from '../../store/index.ts';
import type { Panel } from '../../store/index.ts';
import type { CopyState } from '../../ui/controls/copyFeedback.tsx';
import { copyPicture, copySettings } from './copyExports.ts';
import { saveCompose, saveLedger, saveNotes, saveTranscript } from './exportRun.ts';
import type { ExportedSide } from './exportRun.ts';
import { printCommandLog, sharedRunTranscript } from './runAsText.ts';
import { anonymizeNames } from './sides.ts';

/** What exports are made from. The runs have no names or passwords that the user wants to hide. */
export interface ExportSource {
  /** The whole run, with both sides of a comparison. */
  readonly run: SharedRun;
  /** The run, or the chosen side of a comparison. */
  readonly side: ExportedSide;
  /** Returns that side with its real passwords, since compose.yaml is a person's own copy. */
  readonly withPasswords: () => Promise<ExportedSide>;
  readonly sideNames: Both<string>;
  /** What has been replaced, or null. */
  readonly hidden: Hidden | null;
  readonly audit: AuditExports | null;
  readonly hasCommands: boolean;
  /** Whether the stage shows a verdict, which only the report's picture has. */
  readonly showsVerdict: boolean;
  readonly words: Catalogue;
  readonly copying: CopyState;
}

/** Makes an export and hands it over. A copy must begin during the click. */
export type ExportAction = (source: ExportSource) => Promise<void> | void;

export interface ExportRow {
  /** The panel whose content this is. While that is open, the row comes first. */
  readonly panel?: Panel;
  /** If absent, the row is always available. */
  readonly isAvailable?: (source: ExportSource) => boolean;
  /** Whether it has only the chosen side of a comparison. */
  readonly isOfSide?: true;
  /** Whether it is useless without the real addresses, and is therefore refused while they are hidden. */
  readonly needsNames?: true;
  readonly copy?: ExportAction;
  readonly save?: ExportAction;
}

export const hasNames = ({ hidden }: ExportSource): boolean => hidden !== 'names';
const hasAudit = ({ audit }: ExportSource): boolean => audit !== null;
const isConfigured = ({ side }: ExportSource): boolean => !side.run.config.lab;

const copyText = (text: string | Promise<string>, { copying, words }: ExportSource): Promise<void> =>
  copying.copyText(text, takeAlongTextsOf(words).exports.copied);

async function drawScreen({ run, hidden, sideNames, words }: ExportSource): Promise<File> {
  const { screenPicture } = await lazyImport(importScreenPicture, loadFailureReporter('export'));
  return screenPicture(run, hidden ? anonymizeNames(sideNames) : sideNames, words);
}

function copySettingsOfSide({ side: { run, letter }, hidden, copying, words }: ExportSource): Promise<void> {
  const texts = takeAlongTextsOf(words);
  const confirmation = (files: readonly string[]): string =>
    letter ? texts.settingsCopied(letter, files) : texts.exports.copied;
  return copySettings({ run, isAnonymized: hidden !== null, confirmation }, copying, words);
}

export const exportTable: Readonly<Record<ExportName, ExportRow>> = {
  picture: {
    isAvailable: ({ showsVerdict }) => !showsVerdict,
    copy: (source) => copyPicture(() => drawScreen(source), source.copying, source.words),
  },
  report: {
    panel: 'yours',
    isAvailable: hasAudit,
    save: (source) => source.audit?.saveReport('html', source.words, hasNames(source)),
  },
  markdown: {
    panel: 'yours',
    isAvailable: hasAudit,
    save: (source) => source.audit?.saveReport('markdown', source.words, hasNames(source)),
  },
  script: {
    panel: 'yours',
    isAvailable: ({ audit }) => audit?.hasScript === true,
    needsNames: true,
    copy: (source) => copyText(source.audit?.printScript(source.words) ?? '', source),
    save: ({ audit, words }) => audit?.saveScript(words),
  },
  loss: {
    panel: 'yours',
    isAvailable: hasAudit,
    save: (source) => source.audit?.saveLoss(hasNames(source)),
  },
  transcript: {
    panel: 'terminal',
    isOfSide: true,
    copy: (source) => copyText(sharedRunTranscript(source.side.run), source),
    save: ({ side }) => saveTranscript(side),
  },
  settings: { panel: 'settings', isAvailable: isConfigured, isOfSide: true, copy: copySettingsOfSide },
  compose: {
    isAvailable: isConfigured,
    isOfSide: true,
    save: async (source) => saveCompose(await source.withPasswords(), source.words, hasNames(source)),
  },
  commands: {
    panel: 'details',
    isAvailable: ({ hasCommands }) => hasCommands,
    isOfSide: true,
    copy: (source) => copyText(printCommandLog(source.side, source.words), source),
  },
  ledger: { panel: 'writes', isOfSide: true, save: ({ side }) => saveLedger(side) },
  notes: { isOfSide: true, save: ({ side }) => saveNotes(side, 'text') },
  notesJson: { isOfSide: true, save: ({ side }) => saveNotes(side, 'json') },
};

/** Returns the available exports, with those of the open panel first. */
export function availableExports(source: ExportSource, panel: Panel): readonly ExportName[] {
  const rankOf = (name: ExportName): number => (exportTable[name].panel === panel ? 0 : 1);
  return (Object.keys(exportTable) as ExportName[])
    .filter((name) => exportTable[name].isAvailable?.(source) ?? true)
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}
