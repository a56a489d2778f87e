// What compose.yaml leaves out, in English.
import type { ComposeTexts } from '../compose';
import { list } from './format';

export const compose: ComposeTexts = {
  omitted: 'compose.yaml does not carry over:',
  omission(omission) {
    switch (omission.type) {
      case 'keys':
        return 'The keys. The servers start empty.';
      case 'workload':
        return 'The workload.';
      case 'network':
        return 'Network cuts, latency and packet loss.';
      case 'speed':
        return 'Slow processors and disks.';
      case 'zones':
        return 'The zones.';
      case 'chaos':
        return 'The random faults of chaos.';
      case 'operation':
        return 'The operation that is under way. Each slot stays with its present owner.';
      case 'stopped':
        return `The failure of ${list(omission.names)}. Every process in the file starts.`;
      case 'removed':
        return `What was removed from the deployment: ${list(omission.names)}.`;
      case 'settings':
        return `These settings: ${omission.names.join(', ')}.`;
      case 'role':
        return `The role of ${omission.name}. It starts as ${omission.master === null ? 'a master' : `a replica of ${omission.master}`}.`;
    }
  },
};
