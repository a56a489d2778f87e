// The optional part that gives the workload a job: a cache in front of a database, or orders.
import { onQueryEnd } from '../application/cache';
import { createApplication, onCommandEnd, onRequest } from '../application/jobs';
import { fatesIn, sample, totalsIn, viewIn } from '../application/observe';
import { confirmOrder, notePush } from '../application/unconfirmed';
import { optionalOrders } from '../checkers/orders';
import { optionalJobs } from '../client/application';
import { optionalApplicationObserver } from '../survey/application';

export function installApplication(): void {
  optionalJobs.install({ create: createApplication, onRequest, onCommandEnd, onQueryEnd });
  optionalOrders.install({ notePush, confirmOrder });
  optionalApplicationObserver.install({ fatesIn, sample, totalsIn, viewIn });
}
