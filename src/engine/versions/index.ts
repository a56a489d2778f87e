export { canCopy, canStartOn, copyFormat, readsFormat, writerOf } from './formats';
export type { ChangeList } from './identity';
export { DEFAULT_VERSION, isVersion, perVersion, row, versions } from './names';
export type { Version } from './names';
export { canShareCluster, traitsOf, versionName } from './traits';
export type { Traits } from './traits';
