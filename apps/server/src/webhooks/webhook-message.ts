import { createHmac, randomBytes } from 'node:crypto';
import type { RevisionOperation } from '../configs/config-revision.entity';
import type { EventType } from './webhook.rules';

export interface ToldChange {
  /** For a webhook that is told of environments too. */
  readonly projectId?: string;
  readonly key: string;
  readonly operation: RevisionOperation;
  /** That it has got, or would get. */
  readonly version: number;
}

/** A request, as it was then. */
export interface ToldRequest {
  readonly id: string;
  readonly title: string;
  readonly state: string;
  readonly note: string | null;
}

/** An event in one project, at one log index. */
export interface WebhookEvent {
  readonly type: EventType;
  readonly index: number;
  readonly at: string;
  readonly actorId: string | null;
  readonly projectId: string;
  readonly webhookId?: string;
  readonly changes?: readonly ToldChange[];
  readonly request?: ToldRequest;
  readonly protection?: { readonly approvals: number; readonly undoHours: number; readonly emergency: string };
  readonly secret?: { readonly name: string; readonly version: number };
  /** The same entry of the log, for those who did not subscribe to this type. */
  readonly instead?: WebhookEvent;
}

/**
 * What a webhook is told of an entry: the most specific event that it wants. It is only one, because ids of messages are
 * made of the index.
 */
export function eventFor(
  event: WebhookEvent | undefined,
  isWanted: (event: WebhookEvent) => boolean,
): WebhookEvent | undefined {
  return event === undefined || isWanted(event) ? event : eventFor(event.instead, isWanted);
}

/** The body of the message: the same bytes for each attempt. */
export function bodyOf(event: WebhookEvent, link?: string): string {
  const { type, at, projectId, index, actorId, webhookId, changes, request, protection, secret } = event;
  const data = { projectId, index, actor: actorId, ...(webhookId && { webhookId }), ...(changes && { changes }) };
  const about = request && { request: { ...request, ...(link !== undefined && { url: link }) } };
  return JSON.stringify({ type, timestamp: at, data: { ...data, ...about, protection, secret } });
}

/**
 * Contains the webhook, because several may have the same receiver, and the cluster, because an index is unique only
 * within one. No part may contain a dot: dots separate the fields that are signed.
 */
export const messageIdOf = (clusterId: string, webhookId: string, index: number): string =>
  `${clusterId}-${index}-${webhookId}`;

const prefix = 'whsec_';
const secretBytes = 32;

export const mintSecret = (): string => prefix + randomBytes(secretBytes).toString('base64');

/** The headers of Standard Webhooks 1.0.0, with one signature for each secret. */
export function signHeaders(
  id: string,
  body: string,
  secrets: readonly string[],
  nowMs: number,
): Readonly<Record<string, string>> {
  const timestamp = String(Math.floor(nowMs / 1000));
  const signatures = secrets.map((secret) => {
    const key = Buffer.from(secret.slice(prefix.length), 'base64');
    return `v1,${createHmac('sha256', key).update(`${id}.${timestamp}.${body}`).digest('base64')}`;
  });
  return { 'webhook-id': id, 'webhook-timestamp': timestamp, 'webhook-signature': signatures.join(' ') };
}
