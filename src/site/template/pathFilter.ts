// A filter that tells the page generators which files of the site to render. They may also write others that
// cost nothing.

/** Whether the files whose paths begin with this prefix are wanted. */
export type PathFilter = (prefix: string) => boolean;

export const allPaths: PathFilter = () => true;
