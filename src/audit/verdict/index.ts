// The exports of the verdict: the model of a pasted deployment, the verdict on it, and the trials of its
// losses.
export { splitNames } from './assumptions';
export type { Answers, Assumption, AssumptionKey } from './assumptions';
export { auditOf, verdictOf } from './audit';
export type { Audit, AuditVerdict } from './audit';
export { faultLinesOf } from './faultLines';
export { hideNames } from './hideNames';
export { judgeLoss, isFatalRuling } from './judgeLoss';
export type { PromotionBarrier, Ruling } from './judgeLoss';
export { deploymentLayoutOf } from './layout';
export type { DeploymentLayout } from './layout';
export { chosenLoss, domainsOf, lossesOf, roleOf } from './losses';
export type { Loss } from './losses';
export { assumedSettingsOf, modelOf } from './model';
export type { Model, ModelRefusal } from './model';
export {
  crashScenario,
  faults,
  partitionMsOf,
  partitionScenarios,
  currentStateScenario,
  rollingRestartScenario,
} from './scenarios';
export type { Fault, RollingRestart, TrialScenario } from './scenarios';
export { timeoutOf } from '../../runs/study/settings';
export { rulingApplies, ruleVersionsOf } from './scope';
export { unsimulatedIn } from './unsimulated';
export type { UnsimulatedFact } from './unsimulated';
