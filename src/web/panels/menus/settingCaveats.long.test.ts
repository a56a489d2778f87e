// What the Settings tab says about single servers, and what "On disk: nothing" does to a restart.
import { expect, test } from 'vitest';
import { create } from '../../../engine/index.ts';
import type { Action, Instant } from '../../../engine/index.ts';
import { answer } from '../../../engine/insight/index.ts';
import type { AnswerTo, QueriedRun } from '../../../engine/insight/index.ts';
import { english } from '../../../i18n/index.ts';
import type { SettingValues } from '../../../i18n/texts/stage/menus.ts';
import { presetFor, withKeyNames } from '../../../runs/scenarios/presets.ts';
import type { PresetName } from '../../../runs/scenarios/presets.ts';
import { eraseFiles, settingActions } from '../../../offers/menus/settings.ts';
import type { OfferContext } from '../../../offers/actions/offer.ts';
import { settingText } from '../../../story/state/settingText.ts';
import { kill, restart, say } from '../../../story/testdata/playPreset.ts';
import { findSettingCaveats } from './settingCaveats.ts';

const NOTHING = { save: '', appendonly: 'no' };
const none = { differing: [], unsaved: [], withOldFile: [] };

/** Opens a scenario without traffic, so that only a file can give keys to a restarted server. */
function open(name: PresetName) {
  const { config, seed } = withKeyNames(presetFor(name));
  const simulation = create({ ...config, rate: 0 }, seed);
  function press(...actions: readonly Action[]): void {
    for (const action of actions) expect(simulation.act(action)).toBeNull();
    simulation.runUntil((simulation.now + 300_000) as Instant);
  }
  function settings(...parameters: string[]) {
    const question = { kind: 'serverSettings', parameters } as const;
    return answer(question, { run: simulation.state } as QueriedRun) as AnswerTo<typeof question>;
  }
  function caveats(values: SettingValues = NOTHING) {
    const { servers } = settings(...Object.keys(values));
    const dead = simulation.survey().nodes.flatMap((node) => (node.process === 'dead' ? node.name : []));
    return findSettingCaveats(
      { values, textOf: (each) => settingText('disk', each, english) },
      servers,
      dead,
    );
  }
  const choose = (values: SettingValues) =>
    settingActions('disk', values, {
      servers: simulation.survey().nodes,
    } as Partial<OfferContext> as OfferContext);
  press();
  return {
    press,
    choose,
    chooseNothing: () => choose(NOTHING),
    caveats,
    settings,
    first: () => simulation.survey().nodes[0],
  };
}

test.each(['grow', 'sentinel', 'three-masters'] as const)('in %s, a server comes back empty', (name) => {
  const { press, chooseNothing, caveats, first } = open(name);
  press(...chooseNothing());
  expect(caveats()).toEqual(none);
  press(kill('n1'));
  press(restart('n1'));
  expect(first()).toMatchObject({ process: 'up', role: 'master', keys: 0 });
});

test('a server that is dead at the time comes back empty too', () => {
  const { press, chooseNothing, first } = open('replicas');
  press(kill('n1'));
  press(...chooseNothing());
  press(restart('n1'));
  expect(first()?.keys).toBe(0);
});

test('the files stay if no server can take the setting', () => {
  const { press, chooseNothing } = open('grow');
  press(kill('n1'));
  expect(chooseNothing()).not.toContainEqual(eraseFiles('*'));
});

test('a later file is named until it is deleted', () => {
  const { press, caveats } = open('alone');
  expect(caveats()).toEqual(none);
  press(say('n1', 'SAVE'));
  expect(caveats()).toEqual({ ...none, withOldFile: ['n1'] });
  press(eraseFiles('*'));
  expect(caveats()).toEqual(none);
});

test('a server is named if it has another value, or would have one after a restart', () => {
  const { press, chooseNothing, caveats } = open('replicas');
  press(...chooseNothing());
  press(say('n2', 'CONFIG SET appendonly yes'));
  expect(caveats()).toEqual({ ...none, differing: ['n2'] });
  expect(caveats({ save: '', appendonly: 'yes' })).toEqual({
    ...none,
    differing: ['n1', 'n3'],
    unsaved: ['n2'],
  });
});

test('a setting that is typed at each sentinel or server is read from them', () => {
  const { press, settings } = open('sentinel');
  const shown = { values: { 'down-after-milliseconds': '500' }, textOf: JSON.stringify };
  const line = 'SENTINEL SET mymaster down-after-milliseconds 500';
  press(say('s1', line));
  expect(findSettingCaveats(shown, settings().sentinels, [])).toEqual({ ...none, differing: ['s2', 's3'] });
  press(say('s2', line), say('s3', line));
  expect(settings().sentinels.map(({ values }) => values)).toMatchObject([1, 2, 3].map(() => shown.values));
  press(...['n1', 'n2', 'n3'].map((name) => say(name, 'CONFIG SET min-replicas-to-write 1')));
  expect(settings('min-replicas-to-write').servers.map(({ values }) => values)).toEqual(
    [1, 2, 3].map(() => ({ 'min-replicas-to-write': '1' })),
  );
});

test('applying the value of one server to all leaves no caveat', () => {
  const { press, choose, caveats } = open('replicas');
  const shown = { save: '', appendonly: 'yes' };
  press(say('n1', 'CONFIG SET appendonly yes'));
  expect(caveats(shown).differing).toEqual(['n2', 'n3']);
  press(...choose(shown));
  expect(caveats(shown)).toEqual(none);
});
