import type { WebhookEvent } from './webhook-message';

/** Returns the URL of the console page for an event. */
export function linkTo(publicUrl: string, event: WebhookEvent): string {
  return `${publicUrl}/console/${pageOf(event)}`;
}

function pageOf({ type, projectId, webhookId, changes = [], request }: WebhookEvent): string {
  if (request) return `requests/${request.id}`;
  const project = `projects/${projectId}`;
  if (webhookId !== undefined) return `${project}/webhooks/${webhookId}`;
  if (type === 'project.api-key-regenerated') return `${project}/api-key`;
  if (type.startsWith('protection.')) return `${project}/protection`;
  if (type === 'secret.rotated') return `${project}/secrets`;
  const [only, other] = changes;
  return only && !other ? `projects/${only.projectId ?? projectId}/configs/${only.key}` : `${project}/changes`;
}
