// The exports of the verdict: the model of a pasted deployment, the verdict on it, and the trials of its
// losses.
export { namesIn } from './assumptions';
export type { Answers, Assumption, AssumptionKey, AnswerInput, WrongAnswer } from './assumptions';
export { auditOf, verdictOf } from './audit';
export type { Audit, AuditVerdict } from './audit';
export { damageOf } from './damage';
export { hideNames } from './hideNames';
export { judge, stops } from './judge';
export type { Barrier, Ruling } from './judge';
export { layoutOf } from './layout';
export type { Layout } from './layout';
export { chosenLoss, domainsOf, lossesOf } from './losses';
export type { Loss, LossCase, Role } from './losses';
export { assumedSettingsOf, modelOf } from './model';
export type { DeploymentState, Model, NoModel } from './model';
export { crashOf, faults, partitionOf, partitionsOf, presentOf, rollingRestartOf } from './scenarios';
export type { Fault, RollingRestart, Scenario } from './scenarios';
export { timeoutOf } from '../../runs/study/settings';
export { applies, rulesOf } from './scope';
export { unsimulatedIn } from './unsimulated';
export type { Unsimulated } from './unsimulated';
