// A process's relations before relations.ts has filled them in, and in the beliefs of another process.
import type { Relations } from './view';

export const noRelations: Relations = {
  replaced: false,
  movedFrom: null,
  addressUnknown: false,
  unawarePeers: [],
  slowTo: [],
  resendsTo: [],
  operated: false,
  dark: false,
  locked: false,
  wrongPassword: false,
  pausesOnlyWrites: false,
  orphanedSlots: [],
  takesCommands: true,
  manualFailover: false,
  writers: null,
  wouldPromote: null,
  lacks: [],
  stillListed: false,
  freeSlots: [],
  migrating: [],
  importing: [],
  agrees: true,
  mustWait: false,
};
