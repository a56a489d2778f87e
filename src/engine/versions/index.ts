// What the rest of the engine uses of the versions: their names, their traits, and which formats they read.
export { canCopy, canStartOn, copyFormat, readsFormat, writerOf } from './formats';
export type { ChangeList } from './identity';
export { DEFAULT_VERSION, NEWEST_VERSION, isVersion, perVersion, row, versions } from './names';
export type { Version } from './names';
export { FORK, isSimulated, nearestBeside, nearestVersion, parseRelease, versionFor } from './nearest';
export type { Release } from './nearest';
export { canShareCluster, traitsOf, versionName, versionNames, versionsAmong } from './traits';
export type { Traits } from './traits';
export { cancelOrder, migratesAtomically, migrationOrder } from './migrationOrder';
