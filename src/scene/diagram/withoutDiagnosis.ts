// The stage's texts while a student is to find a fault. They give each server's role and whether it runs, but
// not what is wrong with it.
import type { ServerView, StageTexts, Status } from './stage';
import { isUsual } from './status';

const isTold = ({ process }: ServerView, status: Status): boolean => process !== 'up' || isUsual(status);

export const withoutDiagnosis = (texts: StageTexts): StageTexts => ({
  ...texts,
  state: (node, status) => (isTold(node, status) ? texts.state(node, status) : []),
  serverName: (node, status) =>
    texts.serverName(node, isTold(node, status) ? status : { ...status, kind: 'up', blocker: null }),
});
