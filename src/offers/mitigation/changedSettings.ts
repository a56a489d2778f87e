// Finds the user's latest change of settings, to compare the same faults with and without it. Pure.
// Boundary: mitigationReplay.ts builds the other run.
import { isAction, isProcessOrLinkLoss } from '../../engine/actions/notes.ts';
import type { Config } from '../../engine/config.ts';
import type { Note } from '../../engine/record.ts';
import type { SettingValues } from '../../i18n/texts/stage/menus.ts';
import { parameterValue } from '../../story/commands/parameterChanges.ts';
import { settingPairsOf } from '../../story/facts/actions/settingOutcome.ts';
import { scriptOf } from '../../story/state/guide.ts';
import { appSettings } from '../../story/state/appSettings.ts';
import { incidentAt, instantsOf } from './mitigation.ts';
import type { Mitigation } from './mitigation.ts';

/** Returns the names of the settings that a note changes. */
const settingsSetBy = (note: Note): readonly string[] =>
  note.type === 'workloadChanged'
    ? appSettings.filter((name) => name in note)
    : note.type === 'cpuChanged'
      ? ['speed']
      : settingPairsOf(note).map(([name]) => name);

/** Whether a press with this note sends settings only on the side, as a restart repeats the earlier ones. */
const hasOtherPurpose = (note: Note): boolean =>
  note.type === 'restarted' || note.type === 'added' || 'rate' in note;

/** The settings that make a difference without any fault. */
const LOAD_SETTING = /^(?:speed|maxmemory|cache|database|min-replicas-to)/;

/** Returns the values of these parameters after the notes, or none unless all are still those of the configuration. */
function configuredValues(
  names: readonly string[],
  notes: readonly Note[],
  config: Config | null,
): SettingValues {
  const overridden = [
    ...notes.flatMap(settingsSetBy),
    ...(config?.servers ?? []).flatMap(({ parameters }) => Object.keys(parameters)),
  ];
  const pairs = names.flatMap((name) => {
    const value = config && !overridden.includes(name) ? parameterValue(name, config, []) : undefined;
    return value === undefined ? [] : [[name, value] as const];
  });
  return pairs.length === names.length ? Object.fromEntries(pairs) : {};
}

/**
 * Returns the comparison for the settings that the user has changed last, with no fault between them. After
 * the latest fault, the other run gets them in time for it. Before it, the other run does without them.
 * Returns null if both runs would be the same, since nothing has put the settings to the test.
 */
export function comparisonForChange(
  notes: readonly Note[],
  preset: string | null,
  config: Config | null,
): Mitigation | null {
  const script = scriptOf(preset);
  const actions = notes.filter(isAction);
  const skipped = new Set(actions.filter(hasOtherPurpose).map(({ at }) => at));
  const all = actions.filter(
    (note) => settingsSetBy(note).length > 0 && !script.has(note.at) && !skipped.has(note.at),
  );
  const last = all.at(-1);
  if (!last) return null;
  const faultBefore = notes.findLast((note) => note.n < last.n && isProcessOrLinkLoss(note));
  const changes = all.filter(({ n }) => n > (faultBefore?.n ?? -1));
  const incident = incidentAt(notes, Infinity);
  if (!incident && !changes.flatMap(settingsSetBy).some((name) => LOAD_SETTING.test(name))) return null;
  const changedAt = changes.map(({ at }) => at);
  const first = Math.min(...changedAt);
  const values = Object.fromEntries(changes.flatMap(settingPairsOf));
  const earlier = notes.filter(({ at }) => at < first);
  return {
    kind: faultBefore && faultBefore === incident?.lastFault ? 'withChange' : 'withoutChange',
    values,
    current: configuredValues(Object.keys(values), earlier, config),
    isForLoss: false,
    changedAt,
    ...(incident ? instantsOf(incident) : { since: first, from: first }),
    faultAt: Math.max(last.at, incident?.lastFault.at ?? 0),
  };
}
