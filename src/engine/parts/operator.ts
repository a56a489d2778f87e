// The optional part that simulates `redis-cli --cluster`, and turns a server into a cluster.
import { optionalActions } from '../actions/act';
import { reportStep, startNodes } from '../actions/convert';
import { operate } from '../actions/operate';
import { optionalBehaviours } from '../behaviours';
import { operator } from '../operator';
import { parseOptions } from '../operator/options';
import { optionalConversion } from '../simulation';
import { optionalOptionParser } from '../survey/redisCli';

export function installOperator(): void {
  optionalBehaviours.operator.install(operator);
  optionalActions.operate.install(operate);
  optionalConversion.install({ reportStep, startNodes });
  optionalOptionParser.install(parseOptions);
}
