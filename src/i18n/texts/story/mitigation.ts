// The kinds of mitigation, each of which has a question on its button.

export type MitigationKind =
  | 'minReplicas'
  | 'maxLag'
  | 'appendOnly'
  | 'fsyncAlways'
  | 'shorterTimeout'
  | 'followMaster'
  | 'noRetry'
  | 'longerTimeout'
  | 'lessTraffic'
  | 'replica'
  /** The user's own change of settings: the replay has it in time for the fault, or does without it. */
  | 'withChange'
  | 'withoutChange';
