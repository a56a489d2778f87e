// The names of the views that draw one instant. scene/views.ts has a row for each.
export const stageViewNames = ['ring', 'shards', 'flow'] as const;
export type StageViewName = (typeof stageViewNames)[number];
