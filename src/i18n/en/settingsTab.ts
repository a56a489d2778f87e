// The Settings tab, in English.
import type { SettingsTabTexts } from '../texts/stage/menus.ts';
import { does, names } from './said.ts';

export const settingsTab: SettingsTabTexts = {
  target: 'Settings of',
  allServers: 'All servers',
  headings: { client: 'Client library and app, not redis.conf', servers: 'Redis' },
  unreachable: (server) => `${server} takes no commands now, so its settings cannot be changed.`,
  onlySide: (side) => `${side} only`,
  bothSides: 'A and B',
  replays: 'A change plays both again from the start.',
  mayLoseData: 'While a link is cut or slow, or a process is frozen, a change may lose data.',
  enterApplies: 'Press Enter to apply it.',
  default: 'default',
  other: 'Other…',
  otherFor: (setting) => `Other value: ${setting}`,
  range: {
    time: (min, max) => `Type a time from ${min} to ${max}, such as 7.5 s.`,
    seconds: (min, max) => `Type whole seconds, from ${min} to ${max}.`,
    size: (min, max) => `Type a size from ${min} to ${max}, such as 100mb.`,
    count: (min, max) => `Type a whole number from ${min} to ${max}.`,
  },
  memoryHint: 'To fill it, click the clients and let them write large values.',
  differing: (servers) => `${does(servers, 'has', 'have', 'servers')} another value.`,
  applyToAll: 'Apply to all servers',
  unsaved: (servers) => `A restart of ${names(servers, 'servers')} undoes this: it is not in redis.conf.`,
  withOldFile: (servers) =>
    `${does(servers, 'has', 'have', 'servers')} an old file, which a restart loads. SAVE and a replica’s full copy still write one.`,
  deleteFiles: 'Delete old files',
  deletesFiles: (choice) => `“${choice}” also deletes the old data files.`,
  deleteAndApply: 'Delete and apply',
  cancel: 'Cancel',
};
