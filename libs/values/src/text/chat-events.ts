/** The events that the console and `cg` preselect for a chat webhook. */
export const chatEventTypes = [
  'config.changed',
  'config.emergency',
  'request.opened',
  'request.approved',
  'request.rejected',
  'request.published',
  'request.failed',
  'request.ended',
  'rollout.started',
  'rollout.halted',
  'rollout.finished',
] as const;
