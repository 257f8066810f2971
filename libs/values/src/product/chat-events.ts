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
  'secret.rotated',
  'health.worsened',
  'health.recovered',
] as const;

/** A webhook with such a format posts messages for people, and its URL is a credential. */
export const isChatFormat = (format: string | null | undefined): boolean => format === 'slack' || format === 'teams';
