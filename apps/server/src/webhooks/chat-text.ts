import { adviseOnBlockers, formatCount, pluralize, truncate } from '@config-guardian/values';
import type { ProtectionSummary } from '../common/problems/released-messages';
import type { EventChange, WebhookEvent } from './webhook-message';

/** Display names for the IDs in an event. */
export interface ChatNames {
  /** Null for the system. */
  readonly actor: string | null;
  /** The names of the affected projects and environments. */
  readonly projects: readonly string[];
  /** The listed approvers who are asked to review a change request. */
  readonly approvers?: readonly string[];
  /** The titles of the changed configs' outdated schedules. Null if they could not be looked up. */
  readonly stoppedSchedules?: readonly string[] | null;
}

/** Limits that keep a message from flooding the channel. */
const [maxListedItems, maxNoteLength] = [10, 500];

/**
 * Escapes user input for Slack, Mattermost and Rocket.Chat. A zero-width space stops URLs, mentions and links from
 * being recognized, without relying on `link_names` or any other setting.
 */
export const escapeChatText = (input: string): string =>
  input
    .replace(/[\s\p{Cc}\u200B\u202A-\u202E\u2066-\u2069]+/gu, ' ')
    .trim()
    .replaceAll('`', "'")
    .replace(/[@#~:.\]](?=\S)/g, '$&\u200B')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');

/** Decodes the entities of `escapeChatText`, for a receiver that shows text as it is. */
export const decodeEntities = (text: string): string =>
  text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');

const quoted = (input: string): string => `“${escapeChatText(input)}”`;

/** Formats an event as a human-readable chat message. A part that does not apply to the event is an empty string. */
export function formatChatMessage(event: WebhookEvent, names: ChatNames, link?: string): string {
  const warning = event.rollout?.untested === undefined ? '' : 'Published untested: ';
  return [
    warning,
    describeEvent(event, names),
    endSentence(event),
    adviseOnWorsenedHealth(event),
    adviseOnHeldRestarts(event),
    describeApprovers(names),
    describeStoppedSchedules(names),
    link === undefined ? '' : ` <${link}|View in the console>`,
  ].join('');
}

const describeApprovers = ({ approvers = [] }: ChatNames): string =>
  approvers.length === 0 ? '' : `\nApprovers: ${formatList(approvers.map(escapeChatText))}.`;

function describeStoppedSchedules({ stoppedSchedules: titles = [] }: ChatNames): string {
  if (titles === null) return '\nCould not check whether this stopped a scheduled change.';
  return titles.length === 0 ? '' : `\nOutdated and no longer scheduled: ${formatList(titles.map(quoted))}.`;
}

/** If the cause is a rotation or a shared config, `cg restore` prints the command to run instead. */
const adviseRestore = (projectId: string): string =>
  `\nFor the way back to the last good values, run \`cg restore --last-good -p ${projectId}\`.`;

function adviseOnWorsenedHealth({ type, projectId, health }: WebhookEvent): string {
  if (type !== 'health.worsened' || !health) return '';
  const { suspects, lessLikely = [] } = health.failure;
  if (suspects.length > 0) return adviseRestore(projectId);
  return `\nNo change is a likely cause. Less likely: ${formatChanges(lessLikely)}.`;
}

const formatChanges = (indexes: readonly number[]): string => formatList(indexes.map((index) => `change ${index}`));

function adviseOnHeldRestarts({ projectId, restarts }: WebhookEvent): string {
  if (!restarts) return '';
  const { state, stop, changes, laterChanges = [] } = restarts;
  if (state !== 'stopped') return `\n${adviseOnBlockers(restarts).join(' ')}`;
  if (stop?.wasUnready) return '\nThe change may not be the cause. Repair that instance.';
  if (stop?.kind === 'gone') return '\nIf that instance is lost, restart any instance to continue.';
  if (stop?.kind === 'worse') return adviseRestore(projectId);
  if (changes.length === 0) return '';
  const commands = formatList(changes.map((index) => `\`cg undo ${index}\``));
  const undo = `\nTo undo the ${pluralize(changes.length, 'change')} that stopped the restarts, run ${commands}.`;
  return laterChanges.length === 0 ? undo : `${undo} Published since: ${formatChanges(laterChanges)}.`;
}

/** Ends the sentence of `describeEvent` with the event's note or reason, or else with a period. */
function endSentence({ request, rollout, health, restarts }: WebhookEvent): string {
  if (request?.note) return `: ${quoted(truncate(request.note, maxNoteLength))}`;
  const sentences = [
    rollout?.reason ?? health?.failure.message ?? (restarts && `${restarts.app}: ${restarts.text}`) ?? '',
    ...(rollout?.untested === undefined ? [] : [rollout.untested]),
    ...(rollout?.untried ?? []).map(({ message }) => message),
  ];
  // Anyone with an API key can supply a reason or a name. In a code span, it cannot even use emphasis.
  const reason = escapeChatText(truncate(sentences.join(' ').trim(), maxNoteLength));
  return reason === '' ? '.' : `: \`${reason}\``;
}

/** Returns the message's first sentence, without its final punctuation. */
function describeEvent(
  { type, changes = [], request, rollout, protection, safeguards, secret, namedKey, health }: WebhookEvent,
  { actor, projects }: ChatNames,
): string {
  const actorLabel = actor === null ? 'Config Guardian' : escapeChatText(actor);
  const projectsLabel = formatList(projects.map(escapeChatText));
  const requestLabel = `${quoted(request?.title ?? '')} in ${projectsLabel}`;
  const rolloutLabel = `the rollout ${quoted(rollout?.title ?? '')} in ${projectsLabel}`;
  const uniqueKeys = new Set(rollout?.keys ?? changes.map(({ key }) => key));
  const keys = formatList([...uniqueKeys].map((key) => `\`${key}\``));
  switch (type) {
    case 'config.changed':
      return `${actorLabel} ${formatList(changes.map(describeChange))} in ${projectsLabel}`;
    case 'config.emergency':
      return `Emergency: ${actorLabel} ${secret ? describeRotation(secret) : formatList(changes.map(describeChange))} in ${projectsLabel} without approval`;
    case 'request.opened':
      return `${actorLabel} ${request?.state === 'approved' ? 'prepared' : 'requested approval for'} ${requestLabel}${changes.length === 0 ? '' : `, which changes ${keys}`}`;
    case 'request.approved':
      return `${actorLabel} approved ${requestLabel}${request?.state === 'approved' ? '' : ', which needs more approvals'}`;
    case 'request.rejected':
      return `${actorLabel} rejected ${requestLabel}`;
    case 'request.published':
      return `${actorLabel} published ${requestLabel}${changes.length === 0 ? '' : `, which changed ${keys}`}`;
    case 'request.failed':
      return request?.isLive
        ? `${requestLabel} could not expire, so services still read its temporary values`
        : `${requestLabel} could not be published`;
    case 'request.ended':
      return changes.length === 0
        ? `${requestLabel} was closed without restoring any value, so its values may still be live`
        : `${requestLabel} has ended, which changed ${keys}`;
    case 'rollout.started':
      return `${actorLabel} started ${rolloutLabel}, which changes ${keys} ${rollout?.isUnstaged ? 'without stages' : `in ${formatCount(rollout?.stageCount ?? 0, 'stage')}`}`;
    case 'rollout.halted':
      return `${actorLabel} halted ${rolloutLabel} at stage ${rollout?.stage} of ${rollout?.stageCount}`;
    case 'rollout.finished':
      return `${actorLabel} finished ${rolloutLabel} and published ${keys}`;
    case 'health.worsened':
      return `An app in ${projectsLabel} ${describeSuspects(health?.failure.suspects ?? [])}`;
    case 'health.recovered':
      return `An app in ${projectsLabel} has recovered`;
    case 'restarts.stopped':
      return `An app in ${projectsLabel} has stopped restarting`;
    case 'restarts.blocked':
      return `The restarts of an app in ${projectsLabel} are blocked by unavailable instances`;
    case 'safeguards.changed':
      return `${actorLabel} set the safeguards of ${projectsLabel}${safeguards ? `: ${describeSafeguards(safeguards)}` : ''}`;
    case 'protection.changed':
      return `${actorLabel} set the protection of ${projectsLabel}${protection ? `: ${describeProtection(protection)}` : ''}`;
    case 'protection.lifted':
      return `${actorLabel} lifted the protection of ${projectsLabel}`;
    case 'secret.rotated':
      return `${actorLabel} ${describeRotation(secret)} in ${projectsLabel}`;
    case 'api-key.changed':
      return `${actorLabel} ${namedKey?.action ?? 'changed'} the API key \`${namedKey?.name ?? ''}\` of ${projectsLabel}`;
    case 'project.api-key-regenerated':
      return `${actorLabel} replaced the API key of ${projectsLabel}`;
    case 'webhook.disabled':
      return `A webhook of ${projectsLabel} was disabled because its receiver failed`;
    case 'webhook.test':
      return `${actorLabel} tests whether messages about ${projectsLabel} come here`;
    default:
      return type satisfies never;
  }
}

function describeSuspects([first, ...others]: readonly number[]): string {
  if (first === undefined) return 'is failing';
  const otherChanges = others.length === 0 ? '' : ` and ${formatCount(others.length, 'other change')}`;
  return `got worse after change ${first}${otherChanges}`;
}

const describeRotation = (secret: WebhookEvent['secret']): string =>
  `${secret?.isUndo ? 'undid the rotation of' : 'rotated'} the secret \`${secret?.name ?? ''}\``;

function describeProtection({ approvals, undoHours, emergency, secrets, approverCount }: ProtectionSummary): string {
  const parts = [
    formatCount(approvals, 'approval'),
    `undo for ${formatCount(undoHours, 'hour')}`,
    `emergency changes by ${emergency}`,
  ];
  if (secrets) parts.push('including secrets');
  if (approverCount) parts.push(formatCount(approverCount, 'listed approver'));
  return parts.join(', ');
}

const describeSafeguards = ({
  requiresStages,
  checkCount,
  sizeGuard,
  requireWork,
}: NonNullable<WebhookEvent['safeguards']>): string =>
  `stages ${requiresStages ? 'required' : 'optional'}, ${formatCount(checkCount, 'check')}, size guard ${sizeGuard ? 'on' : 'off'}` +
  (requireWork === undefined ? '' : `, work ${requireWork ? 'required' : 'optional'}`);

function describeChange({ key, operation, version }: EventChange): string {
  switch (operation) {
    case 'create':
      return `created \`${key}\``;
    case 'update':
      return `changed \`${key}\` (version ${version})`;
    case 'rollback':
      return `rolled back \`${key}\` (version ${version})`;
    case 'delete':
      return `deleted \`${key}\``;
    default:
      return operation satisfies never;
  }
}

const listFormat = new Intl.ListFormat('en-GB');

/** Returns "nothing" for an empty list, because an emergency change may have changed no configs. */
function formatList(items: readonly string[]): string {
  const omittedCount = items.length - maxListedItems;
  if (items.length === 0) return 'nothing';
  return listFormat.format(omittedCount > 0 ? [...items.slice(0, maxListedItems), `${omittedCount} more`] : items);
}
