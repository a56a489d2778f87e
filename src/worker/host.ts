// The host with all its code at hand, for Node, the main thread and tests. A Web Worker has lazyHost.ts.
import { createJobs } from './jobs';
import { createRunHost } from './runHost';
import type { Host, HostOptions } from './runHost';

export const createHost = (options: HostOptions): Host => createRunHost(options, createJobs(options.post));
