// The lines in which a picture states the settings that decide its numbers. Pure.
import { isPlainDirective } from '../../engine/index.ts';
import type { Catalogue } from '../../i18n/index.ts';
import { clientSettingsIn } from '../../offers/menus/settings.ts';
import { isPasswordDirective } from '../../runs/privacy/passwords/commands.ts';
import { settingText } from '../../story/state/settingText.ts';
import { piecesWith } from '../design.ts';
import type { Design } from '../design.ts';
import { contextOf, valuesOfRow } from '../settingRows.ts';
import { diskOf, valueIn, writesOnlyWithReplica } from '../settings.ts';
import { designTextsOf, timeoutLineOf } from '../texts/index.ts';

const diskParameters = { nothing: [], snapshot: ['save'], log: ['appendonly', 'appendfsync'] } as const;
const replicaParameters = ['min-replicas-to-write', 'min-replicas-max-lag'];

/** Passwords, paths and other free text are never drawn. */
const isDrawn = ([name, value]: readonly [string, string]): boolean =>
  isPlainDirective(name, value) && !isPasswordDirective(name);

export function settingLinesOf(design: Design, words: Catalogue): readonly string[] {
  const { settings, picture } = designTextsOf(words);
  const { deployment, parameters } = design.config;
  const listed = (names: readonly string[]): string =>
    names.map((name) => `${name} ${valueIn(design, name)}`).join(', ');
  const inBrackets = (names: readonly string[]): string => (names.length > 0 ? ` (${listed(names)})` : '');
  const disk = diskOf(design);
  const isGuarded = writesOnlyWithReplica(design);
  const stated = new Set(['save', ...diskParameters.log, ...replicaParameters]);
  const others = Object.entries(parameters).filter((line) => !stated.has(line[0]) && isDrawn(line));
  const failover = [
    timeoutLineOf(design, words),
    deployment === 'sentinel' &&
      picture.quorum(Number(valueIn(design, 'quorum')), piecesWith(design, 'sentinel').length),
  ];
  return [
    `${settings.disk}: ${settings.disks[disk]}${inBrackets(diskParameters[disk])}`,
    failover.filter(Boolean).join(', '),
    `${settings.onlyWithReplica}: ${isGuarded ? picture.on + inBrackets(replicaParameters) : picture.off}`,
    deployment === 'cluster' ? listed(['cluster-require-full-coverage']) : '',
    others.length > 0 ? picture.otherSettings(listed(others.map(([name]) => name))) : '',
    design.pieces.some(({ details }) => Object.keys(details.parameters ?? {}).length > 0)
      ? picture.ownSettings
      : '',
  ].filter(Boolean);
}

/** Says how the shop's client behaves. */
export function clientLineOf(design: Design, words: Catalogue): string {
  const { names } = words.menus.settings;
  const rows = clientSettingsIn(contextOf(design)).filter((name) => name.startsWith('client'));
  return rows
    .map((name) => `${names[name]} ${settingText(name, valuesOfRow(design, name), words)}.`)
    .join(' ');
}
