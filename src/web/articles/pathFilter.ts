// Which files of the site a writer draws. It may write others too, if they cost nothing.

/** Whether a file whose path begins like this is wanted. */
export type PathFilter = (prefix: string) => boolean;

export const allPaths: PathFilter = () => true;
