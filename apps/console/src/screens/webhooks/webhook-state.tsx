import type { ApiSchemas } from '../../api/client';

const disabledReasonLabels: Readonly<Record<string, string>> = {
  paused: 'paused',
  gone: 'disabled: endpoint is gone',
  failing: 'disabled: failed for too long',
  restored: 'disabled after a restore from backup',
};

/** The webhook's status, in red if it is failing. */
export function WebhookState({ webhook }: { webhook: ApiSchemas['WebhookDto'] }) {
  const { enabled, disabledReason, failingSince } = webhook;
  const isUnhealthy = enabled ? failingSince !== null : disabledReason !== 'paused';
  return (
    <span className="tag" data-is={isUnhealthy ? 'error' : undefined}>
      {enabled ? (failingSince ? 'failing' : 'active') : (disabledReasonLabels[disabledReason ?? ''] ?? 'disabled')}
    </span>
  );
}
