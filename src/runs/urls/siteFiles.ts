// Names in the built site that the build, the page, the service worker and the command line agree on.
import type { Language } from '../languages.ts';

/** The file name of the service worker. A host turns offline use off by deleting this file. */
export const SERVICE_WORKER = 'hashslot-sw.js';

/**
 * A set of files that is saved for offline use as a whole. Every browser saves `common`, and each other group
 * once it has used it.
 */
export type FileGroup = 'common' | 'mainThreadEngine' | Language;

/**
 * The HTTP header with which our local servers answer a request for the service worker, to say that they have
 * none.
 */
export const NO_SERVICE_WORKER = 'hashslot-no-service-worker';

/**
 * The word that each file in assets/ has before its extension, so that the service worker can tell our files,
 * of any version, from a host's.
 */
export const ASSET_MARK = 'hashslot';

/** The name of the `<meta>` element that has the version of the build. */
export const VERSION_META = 'hashslot-version';
/** The name of the `<meta>` element of index.html that has the address of the page as a single file. */
export const SINGLE_FILE_META = 'hashslot-single-file';

/** The `<meta>` element of index.html that has the address of the manual, if this copy of the site has one. */
export const MANUAL_META = 'hashslot-manual';

/** The `<meta>` element of index.html that has the address of the editor, if this copy of the site has one. */
export const EDITOR_META = 'hashslot-editor';

/** The `<meta>` element of index.html that lists the modules which the page may load later. */
export const LAZY_MODULES_META = 'hashslot-parts';

/**
 * The attribute that marks the tags of index.html which apply only where the whole site is published. Each
 * has a line of its own, so that `hashslot site` can remove it.
 */
export const WHOLE_SITE = 'data-whole-site';

/** An attribute of the header's link to the manual. It has a line of its own, which a copy without the manual leaves out. */
export const MANUAL_LINK = 'data-manual';
