import { createHmac, randomBytes } from 'node:crypto';
import type { RevisionOperation } from '../configs/config-revision.entity';
import type { EventType } from './webhook.rules';

export interface EventChange {
  /** Set if the webhook includes environments. */
  readonly projectId?: string;
  readonly key: string;
  readonly operation: RevisionOperation;
  /** The version that the change created, or would create. */
  readonly version: number;
}

/** A change request as it was at the time of the event. */
export interface EventChangeRequest {
  readonly id: string;
  readonly title: string;
  readonly state: string;
  readonly note: string | null;
  /** Set on `request.failed` if an expiry failed, so that services still read temporary values. */
  readonly isLive?: true;
}

/** An event in one project, at one log index. */
export interface WebhookEvent {
  readonly type: EventType;
  readonly index: number;
  readonly at: string;
  readonly actorId: string | null;
  readonly projectId: string;
  readonly webhookId?: string;
  readonly changes?: readonly EventChange[];
  readonly request?: EventChangeRequest;
  readonly protection?: { readonly approvals: number; readonly undoHours: number; readonly emergency: string };
  readonly secret?: { readonly name: string; readonly version: number };
  /** A more general event for the same log entry, for webhooks that do not subscribe to this type. */
  readonly fallback?: WebhookEvent;
}

/**
 * Returns the most specific event of a log entry that the webhook subscribes to. A webhook gets at most one event per
 * log entry, because message IDs are derived from the log index.
 */
export function eventFor(
  event: WebhookEvent | undefined,
  isSubscribed: (event: WebhookEvent) => boolean,
): WebhookEvent | undefined {
  return event === undefined || isSubscribed(event) ? event : eventFor(event.fallback, isSubscribed);
}

/** Builds the message body. Every attempt sends the same bytes. */
export function bodyOf(event: WebhookEvent, link?: string): string {
  const { type, at, projectId, index, actorId, webhookId, changes, request, protection, secret } = event;
  const data = { projectId, index, actor: actorId, ...(webhookId && { webhookId }), ...(changes && { changes }) };
  const requestData = request && { request: { ...request, ...(link !== undefined && { url: link }) } };
  return JSON.stringify({ type, timestamp: at, data: { ...data, ...requestData, protection, secret } });
}

/**
 * Includes the webhook ID because several webhooks may share a receiver, and the cluster ID because an index is unique
 * only within a cluster. No part may contain a dot, which separates the signed fields.
 */
export const messageIdOf = (clusterId: string, webhookId: string, index: number): string =>
  `${clusterId}-${index}-${webhookId}`;

const secretPrefix = 'whsec_';
const secretBytes = 32;

export const generateSecret = (): string => secretPrefix + randomBytes(secretBytes).toString('base64');

/** Returns the Standard Webhooks 1.0.0 headers, with one signature per secret. */
export function signHeaders(
  id: string,
  body: string,
  secrets: readonly string[],
  nowMs: number,
): Readonly<Record<string, string>> {
  const timestamp = String(Math.floor(nowMs / 1000));
  const signatures = secrets.map((secret) => {
    const key = Buffer.from(secret.slice(secretPrefix.length), 'base64');
    return `v1,${createHmac('sha256', key).update(`${id}.${timestamp}.${body}`).digest('base64')}`;
  });
  return { 'webhook-id': id, 'webhook-timestamp': timestamp, 'webhook-signature': signatures.join(' ') };
}
