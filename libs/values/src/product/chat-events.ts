/** The default events of a webhook with a chat format. The console and `cg` preselect them too. */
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
  'restarts.stopped',
  'restarts.blocked',
  'project.api-key-regenerated',
  'webhook.disabled',
] as const;

/** A webhook with such a format posts messages for people, and its URL is a credential. */
export const isChatFormat = (format: string | null | undefined): boolean => format === 'slack' || format === 'teams';
