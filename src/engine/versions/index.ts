export { DEFAULT_VERSION, isVersion, row, versions } from './names';
export type { Version } from './names';
export { canShareCluster, traitsOf, versionName } from './traits';
export type { Traits } from './traits';
