// A replica without a cluster sends a client that has asked for it to its master. Source: SPEC R37; processCommand of Valkey.
import { error } from '../reply';
import type { Reply } from '../reply';
import type { ConnectedClient, ServerState } from '../state';
import type { Address } from '../../kernel/process';

export const isRedirectable = ({ parameters }: ServerState, client: ConnectedClient): boolean =>
  client.followsRedirects && !client.isMaster && !parameters['cluster-enabled'];

export const redirectTo = ({ ip, port }: Address): Reply => error(`REDIRECT ${ip}:${port}`);
