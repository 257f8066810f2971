import type { ApiSchemas } from '../../api/client';

const disabledReasonLabels: Readonly<Record<string, string>> = {
  paused: 'paused',
  gone: 'disabled: endpoint is gone',
  failing: 'disabled: failed for too long',
  restored: 'disabled after a restore from backup',
};

function labelOf({ enabled, disabledReason, retryAfter, failingSince }: ApiSchemas['WebhookDto']): string {
  if (!enabled) return disabledReasonLabels[disabledReason ?? ''] ?? 'disabled';
  if (retryAfter) return 'on hold';
  return failingSince ? 'failing' : 'active';
}

/** The webhook's status, in red if it is failing. */
export function WebhookState({ webhook }: { webhook: ApiSchemas['WebhookDto'] }) {
  const { enabled, disabledReason, failingSince } = webhook;
  const isUnhealthy = enabled ? failingSince !== null : disabledReason !== 'paused';
  return (
    <span className="tag" data-is={isUnhealthy ? 'error' : undefined}>
      {labelOf(webhook)}
    </span>
  );
}
