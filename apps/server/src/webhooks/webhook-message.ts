import { createHmac, randomBytes } from 'node:crypto';
import type { ProtectionSummary } from '../common/problems/released-messages';
import type { AnnouncedFailure } from '../safety/change-health/log/stored-window.rules';
import type { AppRestartsDto } from '../safety/instances/app-restarts.dto';
import type { Untried } from '../safety/rollouts/rule/untried.rules';
import type { RevisionOperation } from '../content/configs/tables/config-revision.entity';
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

/** A rollout as it was at the time of the event. */
export interface EventRollout {
  /** The ID of its change request. */
  readonly id: string;
  readonly attempt: number;
  readonly title: string;
  readonly keys: readonly string[];
  readonly stage: number;
  readonly stageCount: number;
  readonly isUnstaged: boolean;
  /** Why it was halted or finished early. Untrusted, because it may quote an instance. */
  readonly reason: string | null;
  /** Only in `rollout.finished`. */
  readonly untried?: readonly Untried[];
  /** Only in `rollout.finished`, if the change was published untested: the reason. */
  readonly untested?: string;
}

interface EventFailure extends AnnouncedFailure {
  /** The project of the app, if it got the change through a link to a config of the event's project. */
  readonly consumerId?: string;
}

interface EventRestarts extends AppRestartsDto {
  /** As in `EventFailure`. */
  readonly consumerId?: string;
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
  readonly protection?: ProtectionSummary;
  readonly safeguards?: {
    readonly requiresStages: boolean;
    readonly checkCount: number;
    readonly sizeGuard: boolean;
    /** Present if it is on, or was until this change. */
    readonly requireWork?: boolean;
  };
  readonly rollout?: EventRollout;
  /** `position` distinguishes the health events of one log entry. */
  readonly health?: { readonly position: number; readonly failure: EventFailure };
  readonly restarts?: EventRestarts;
  readonly secret?: { readonly name: string; readonly version: number; readonly isUndo?: true };
  readonly namedKey?: { readonly name: string; readonly action: 'created' | 'revoked' };
  /** Set if the same log entry also has a `rollout.finished` event. */
  readonly finishesRollout?: true;
  /** A more general event for the same log entry, for webhooks that do not subscribe to this type. */
  readonly fallback?: WebhookEvent;
}

/**
 * Identifies a message among those of its log entry. An entry has at most one event for each rollout or failure that it
 * affects, and one other event.
 */
export interface MessageKey {
  readonly type: string;
  readonly subjectId?: string;
}

export const subjectIdOf = ({ rollout, health }: WebhookEvent): string | undefined =>
  rollout?.id ?? health?.position.toString();

export function messageKeyOf(event: WebhookEvent): string {
  const subjectId = subjectIdOf(event);
  return subjectId === undefined ? event.type : `${event.type}:${subjectId}`;
}

/** A webhook has one delivery per log entry, whose `type` column lists the keys of all its messages. */
export const deliveryTypeOf = (events: readonly WebhookEvent[]): string => events.map(messageKeyOf).join();

export const parseDeliveryType = (deliveryType: string): readonly MessageKey[] =>
  deliveryType.split(',').map((key) => {
    const [type = '', subjectId] = key.split(':');
    return { type, subjectId };
  });

/** Returns the most specific form of an event that the webhook subscribes to. */
export function eventFor(
  event: WebhookEvent | undefined,
  isSubscribed: (event: WebhookEvent) => boolean,
): WebhookEvent | undefined {
  return event === undefined || isSubscribed(event) ? event : eventFor(event.fallback, isSubscribed);
}

/** Builds the message body. Every attempt sends the same bytes. */
export function bodyOf(event: WebhookEvent, link?: string): string {
  const { type, at, projectId, index, actorId, webhookId, changes } = event;
  const { request, rollout, protection, safeguards, secret, namedKey } = event;
  const data = { projectId, index, actor: actorId, ...(webhookId && { webhookId }), ...(changes && { changes }) };
  const linked = (subject?: object) => subject && { ...subject, url: link };
  const details = { request: linked(request), rollout: linked(rollout), protection, safeguards, secret, namedKey };
  const apps = { health: linked(event.health?.failure), restarts: linked(event.restarts) };
  return JSON.stringify({ type, timestamp: at, data: { ...data, ...details, ...apps } });
}

/**
 * Includes the webhook ID because several webhooks may share a receiver, and the cluster ID because an index is unique
 * only within a cluster. No part may contain a dot, which separates the signed fields.
 */
export const messageIdOf = (clusterId: string, webhookId: string, index: number, subjectId?: string): string =>
  `${clusterId}-${index}-${webhookId}${subjectId === undefined ? '' : `-${subjectId}`}`;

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
