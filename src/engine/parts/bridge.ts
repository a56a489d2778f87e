// The optional part for runs of `hashslot serve`: the connections of real clients, and real servers on the bus.
import { optionalActions } from '../actions/act';
import { actOnBus } from '../actions/bus';
import { actAtSocket } from '../actions/socket';
import { optionalBehaviours } from '../behaviours';
import { socketsBehaviour } from '../client/sockets';
import { outsideBehaviour } from '../cluster/outside';

export function installBridge(): void {
  optionalBehaviours.sockets.install(socketsBehaviour);
  optionalBehaviours.outside.install(outsideBehaviour);
  optionalActions.socket.install(actAtSocket);
  optionalActions.bus.install(actOnBus);
}
