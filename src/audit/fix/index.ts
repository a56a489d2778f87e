// The exports of the fix planner, which finds commands after which no single server, host or zone stops a
// deployment.
export { copiesOf } from './copies';
export type { Domain, Fix, FixStep, Missing } from './fix';
export { planFix } from './planFix';
