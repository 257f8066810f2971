import { createWebhook, createWebhookV3 } from '../../apps/server/src/webhooks/commands/create-webhook.command';
import { encryptWebhookUrls } from '../../apps/server/src/webhooks/commands/encrypt-webhook-urls.command';
import { updateWebhook, updateWebhookV3 } from '../../apps/server/src/webhooks/commands/update-webhook.command';
import { type GoldenStep, step } from './golden-step';

const chat = { projectId: 'shop', webhookId: 'chat' };
const fields = { url: 'https://chat.example.com/', description: null, events: ['request.opened'], secret: 'chat' };
const change = { ...chat, ifMatch: null };

export const chatSteps: readonly GoldenStep[] = [
  step('chat', createWebhook, { ...chat, ...fields, format: 'slack' }, 'root'),
  step('chat-plain', createWebhook, { ...chat, ...fields, webhookId: 'no-chat' }, 'root'),
  step('chat-of-no-project', createWebhook, { ...chat, ...fields, projectId: 'gone' }, 'root'),
  step('chat-other-events', updateWebhook, { ...change, events: ['request.opened', 'request.approved'] }, 'root'),
  step('chat-no-more', updateWebhook, { ...change, format: 'standard' }, 'root'),
  step('chat-stale', updateWebhook, { ...change, format: 'slack', ifMatch: 1 }, 'root'),
  step('chat-with-environments', updateWebhook, { ...change, includeEnvironments: true }, 'root'),
  step('chat-with-environments-still', updateWebhook, { ...change, includeEnvironments: true }, 'root'),
  step('chat-without-environments', updateWebhook, { ...change, includeEnvironments: false }, 'root'),
];

/** The webhook was last changed at index 301. */
const encrypted = { items: [{ webhookId: 'chat', modIndex: 301, url: 'https://chat.example.com/#a~encrypted' }] };

export const chatEncryptionSteps: readonly GoldenStep[] = [
  step('chat-encrypted', encryptWebhookUrls, encrypted),
  step('chat-encrypted-late', encryptWebhookUrls, encrypted),
];

const teams = { ...chat, ...fields, webhookId: 'teams', format: 'teams' } as const;

export const teamsSteps: readonly GoldenStep[] = [
  step('teams', createWebhookV3, teams, 'root'),
  step('teams-of-no-project', createWebhookV3, { ...teams, projectId: 'gone' }, 'root'),
  step('teams-switch', updateWebhookV3, { ...change, format: 'teams' }, 'root'),
  step('teams-stale', updateWebhookV3, { ...change, format: 'teams', ifMatch: 1 }, 'root'),
];
