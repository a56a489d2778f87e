// The entry of the bundle from which coldWorker.ts starts workers.
export { create } from '../../engine';
export { createDownloads } from '../downloads';
export { createLazyHost } from '../lazyHost';
export { uninstallParts } from './resettableOptional';
