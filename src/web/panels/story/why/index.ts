// "Why" and "why not", as one file that is loaded on demand.
export { ReplicaWhyNot } from './ReplicaWhyNot';
export { Why } from './Why';
