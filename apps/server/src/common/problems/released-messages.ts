// Parses the server's stored sentences. Commands up to cluster version 4 stored some facts only as text, in outcomes,
// event notes and audit summaries. That text is frozen: existing rows contain it, and the state hash covers the summaries
// and some notes. A new command stores what programs need in fields, and adds nothing here. The audit log's sentences
// are in `storage/audit/sentences`.

/** Maps released messages to their current wording. `%` stands for a variable part, and the parts keep their order. */
type Wording = Readonly<Record<string, string>>;

/** Failures of a change request as a whole. They quote nothing from its projects, so all of its readers may see them. */
const requestFailureWording: Wording = {
  'It is published already.': 'The change request is already published.',
  'It is published.': 'The change request is already published.',
  'It was rejected: its author can edit it.': 'The change request was rejected. Its author can edit it to reopen it.',
  'It waits until %.': 'The change request is scheduled for %.',
  'It was to be published at %, and nothing could be done then.':
    'The change request was scheduled for %, but could not be published within 15 minutes of that time.',
  'Its end, %, has passed.': 'The expiry time of the change request, %, has passed.',
  'The token that left it was revoked.': 'The API token that opened the change request was revoked.',
  'Its author is suspended until they sign in with SSO again.':
    'The author is suspended until they sign in with SSO again.',
  'Its author may not change this any more.': 'The author no longer has the roles to make this change.',
  'It has % of % approvals.': 'The change request has % of % required approvals.',
};

const currentWording: Wording = {
  'Somebody has allowed this already: begin anew.': 'This login was already approved. Run cg login again.',
  'The user of this account was deleted here. For a day, an administrator can bring it back.':
    'The user of this SSO account was deleted. An administrator can restore the user within 24 hours.',
  'Here % must approve a change: ask with POST /v1/requests. In an emergency, say why in "emergency".':
    'This project is protected: % must approve a change. Open a change request with POST /v1/requests, or give a reason in "emergency" to bypass approval.',
  'Here % must approve a change: ask with POST /v1/requests.':
    'This project is protected: % must approve a change. Open a change request with POST /v1/requests.',
  'A token for programs has no emergency.':
    'API tokens cannot make emergency changes. Log in, or open a change request.',
  'The project allows no change without approval, ever.':
    'This project does not allow emergency changes. Open a change request.',
  'This needs the role in every project of the request that its changes need there.':
    'You need the roles to make all changes of this change request, in all of its projects.',
  'This login has ended: log in again.': 'This session has ended. Log in again.',
  'A token for programs is not enough for this: log in.': 'API tokens cannot do this. Log in as a user.',
  'With a token for programs only environments are changed, not the project itself: log in.':
    'API tokens can change environments, but not the project itself. Log in as a user.',
  'This token was revoked.': 'This API token was revoked.',
  'The token % expired at %: its user can make another one.': 'The API token % expired at %. Create a new one.',

  ...requestFailureWording,
  '% has a value that ends already, by request %.': '% already has a temporary change, from change request %.',
  'Changed since, and left as it is: %': 'Modified after publishing, so not reverted: %',
  'Nobody approves their own request, administrators neither.':
    'You cannot approve your own change request, even as an administrator.',
  'It was no emergency, so there is nothing to confirm.':
    'This was not an emergency change, so there is nothing to acknowledge.',
  'Somebody else has to look at an emergency.': 'Another editor must acknowledge your emergency change.',
  'A request changes at least one config.': 'A change request must change at least one config.',
  'At most % requests wait in a project.': 'A project can have at most % open change requests.',
  'Its values do not end now.': 'The change request has no temporary change that is due to expire.',
  'It was rejected meanwhile.': 'The change request has since been rejected.',
  'This needs its author, or the role admin in all of its projects.':
    'Only the author, or an admin of all its projects, can withdraw a change request.',
  'This needs the role editor in each of its projects.':
    'You need the editor role in every project of this change request.',
  'Only its author edits a request.': 'Only the author can edit a change request.',
  'A weaker protection needs a system administrator.': 'Only a system administrator can weaken the protection.',
  'Protected: %. Before it is deleted, a system administrator has to lift the protection.':
    '% is protected. A system administrator must remove the protection before it can be deleted.',
  'Protected: %. Before each is deleted, a system administrator has to lift the protection.':
    '% are protected. A system administrator must remove the protection before they can be deleted.',

  'It is there already, and If-None-Match allows the change only if it is not.':
    'The resource already exists, and If-None-Match requires that it does not.',
  'is only taken in an environment': 'is only allowed in an environment',
  "is no version of the parent's config": "is not a version of the base project's config",

  'It could be brought back for a day.': 'It can no longer be restored: deletions are kept for 24 hours.',
  'It can still be brought back.': 'It can still be restored.',
  'A deleted one can still be brought back.': 'It has a deleted environment that can still be restored.',
  'Its environments: %. `include=environments` deletes them too.':
    'The project has environments: %. Set `include=environments` to delete them too.',
  'Its environments: %.': 'The project has environments: %. Delete them first.',
  'A schema that was deleted before still refers to it.': 'A previously deleted schema still refers to this schema.',
  'A deleted schema that can be brought back refers to it.': 'A deleted schema that can be restored refers to it.',
  'Configs of % use it. That can be brought back until %.':
    'Configs of % use it. That project can be restored until %.',
  'Its project is deleted too: bring that back first.': 'Its project is deleted too. Restore the project first.',
  'Another project has this name: give "name" to bring it back under another one.':
    'Another project has this name. Set "name" to restore it under a different one.',
  'Another schema has this name: give "name" to bring it back under another one.':
    'Another schema has this name. Set "name" to restore it under a different one.',
  'Another user has this address: give "email" to bring this one back under another one.':
    'Another user has this email address. Set "email" to restore this user under a different one.',

  'Only a system administrator appoints or dismisses one.':
    'Only a system administrator can grant or revoke the system administrator role.',
  'This needs the role % in the project.': 'You need the % role in this project.',
  'This needs a system administrator.': 'Only a system administrator can do this.',
  'This needs a system administrator, or projectId and the role admin in that project.':
    'Only a system administrator can read the whole audit log. Set projectId to a project in which you have the admin role.',
  'This needs a system administrator, or the role admin in the project of the schema.':
    "Only a system administrator, or an admin of the schema's project, can do this.",
  'This needs a system administrator, or the role admin in the project of the environment.':
    "Only a system administrator, or an admin of the environment's base project, can do this.",
  'This needs a system administrator, or "projectId" with a project that you administer: %.':
    'Only a system administrator can do this without a project. Set "projectId" to a project that you administer: %.',
  'To include the environments, this needs the role admin in each of them.':
    'To include the environments, you need the admin role in each of them.',
  'Creating a config needs the role admin in the project. An admin can allow it for editors with the setting editorsCreateConfigs (cg project delegate).':
    'You need the admin role in this project to create a config. An admin can allow it for editors, under Settings › Delegation or with "cg project delegate".',
  'The schema % comes from another project. With editorsCreateConfigs, an editor can use the schemas of this project and those without an owner. Choose one of them, or ask an admin to create the config.':
    'The schema % comes from another project. An editor can use the schemas of this project and those without an owner. Choose one of them, or ask an admin to create the config.',
  'Creating a project like this one needs a system administrator. They can allow it for the admins of this project with the setting adminsCopyProject (cg project delegate).':
    'Only a system administrator can create a project like this one. They can allow it for its admins, under Settings › Delegation or with "cg project delegate".',
  'Only a logged-in system administrator can change adminsCopyProject.':
    "Only a logged-in system administrator can change whether a project's admins can create projects like it.",
  'The project % has not shared % with this project.': 'The other project has not shared this config with this one.',
  '% is not shared with the project %.': '% is not shared with that project.',
  'The group has a role here already.': 'The group already has a role in this project.',
  'This needs the user concerned.': 'You can only do this for your own user.',
  'This needs the user concerned or a system administrator.':
    'Only a system administrator can do this for another user.',
  'A project has at most % names of secrets, deleted ones included.':
    'A project can have at most % secret names, including deleted ones.',
  'its receiver answered 410 Gone': 'its endpoint returned 410 Gone',
  'nothing has got through for five days': 'no delivery has succeeded for five days',
  'The webhook sends nothing now: %.': 'The webhook is disabled: %.',
  '% deliveries wait for another attempt.': '% deliveries are already queued for a retry.',
  '% deliveries wait for another attempt. Send one of them again instead.':
    '% deliveries are already queued for a retry. Redeliver one of them instead.',
};

const toPattern = (released: string): RegExp =>
  new RegExp(`^${released.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replaceAll('%', '(.{1,2000}?)')}$`);

const translations = Object.entries(currentWording).map(
  ([released, current]) => [toPattern(released), current] as const,
);
const requestFailurePatterns = Object.keys(requestFailureWording).map(toPattern);

/** Returns the current wording of a message. Any other text is returned unchanged. */
export function inCurrentWording(message: string): string {
  for (const [pattern, current] of translations) {
    const parts = pattern.exec(message)?.slice(1);
    if (parts) return current.replaceAll('%', () => inCurrentWording(parts.shift() ?? ''));
  }
  return message;
}

/** The recorded responses in `test/released` require the note about a missed schedule to keep its stored wording. */
export const noteInCurrentWording = (note: string): string =>
  note.startsWith('It was to be published at ') ? note : inCurrentWording(note);

const timePassedPatterns = [
  '/publishAt: must be in the future.',
  '/until: must be after now.',
  'Its end, %, has passed.',
  'The token % expired at %: its user can make another one.',
].map(toPattern);

/** Whether a command was rejected because log time has passed a point in time. */
export const isDueToLogTime = (message: string): boolean => timePassedPatterns.some((pattern) => pattern.test(message));

type ParsedNote =
  | { readonly kind: 'unreverted-keys'; readonly keys: readonly string[] }
  | { readonly kind: 'item-error'; readonly position: number }
  | { readonly kind: 'already-temporary'; readonly key: string }
  | { readonly kind: 'request-failure' | 'unknown' };

export const unrevertedKeysPrefix = 'Changed since, and left as it is: ';

/** Parses the note that the server stored when a change request failed or expired. */
export function parseEventNote(note: string): ParsedNote {
  if (note.startsWith(unrevertedKeysPrefix))
    return { kind: 'unreverted-keys', keys: note.slice(unrevertedKeysPrefix.length).split(', ') };
  const position = /^\/items\/(\d+)/.exec(note)?.[1];
  if (position !== undefined) return { kind: 'item-error', position: Number(position) };
  const key = /^(\S+) has a value that ends already/.exec(note)?.[1];
  if (key !== undefined) return { kind: 'already-temporary', key };
  return { kind: requestFailurePatterns.some((pattern) => pattern.test(note)) ? 'request-failure' : 'unknown' };
}

/** Returns the ID of the copy, if `request.open@2` withdrew a change request with this note in order to reopen it. */
export const parseReopenedNote = (note: string): string | undefined =>
  /^Reopened as the change request ([0-9a-f-]{36})\.$/.exec(note)?.[1];

/** The audit summaries of `protection.set` are the only history of a project's protection. */
export function parseProtectionSummary(summary: string): ProtectionSummary | undefined {
  const [, approvals, undoHours, emergency, secrets, approverCount] =
    /^protect project: (\d+) approvals, undo for (\d+) hours, emergencies by (\w+)(, including secrets)?(?:, (\d+) listed to approve: .*)?$/s.exec(
      summary,
    ) ?? [];
  if (!emergency) return undefined;
  return {
    approvals: Number(approvals),
    undoHours: Number(undoHours),
    emergency,
    ...(secrets && { secrets: true }),
    ...(approverCount && { approverCount: Number(approverCount) }),
  };
}

export interface ProtectionSummary {
  readonly approvals: number;
  readonly undoHours: number;
  readonly emergency: string;
  readonly secrets?: true;
  readonly approverCount?: number;
}

/** The audit summaries of `safeguards.set` are the only history of a project's safeguards. */
export function parseSafeguardsSummary(
  summary: string,
): { requiresStages: boolean; checkCount: number; sizeGuard: boolean; requireWork?: boolean } | undefined {
  const [, stages, checks, sizeGuard, work] =
    /^set safeguards: stages (\S+), (\d+) checks, size guard (on|off)(?:, work (required|optional))?$/.exec(summary) ??
    [];
  if (stages === undefined) return undefined;
  return {
    requiresStages: stages !== 'optional',
    checkCount: Number(checks),
    sizeGuard: sizeGuard === 'on',
    ...(work && { requireWork: work === 'required' }),
  };
}

/** The hash at the end of a summary. It is needed to verify the chain, but is noise for readers. */
const hashSuffix = / \(sha256 ([0-9a-f]{64})\)$/;

export const extractSummaryHash = (summary: string): string | undefined => hashSuffix.exec(summary)?.[1];

const tokenPrefix = /^with token ("(?:[^"\\]|\\.)*"): /s;

/** Separates the action from the name of the API token that ran it, and drops the hash. */
export function splitSummary(summary: string): { readonly tokenName: string | undefined; readonly action: string } {
  const quotedName = tokenPrefix.exec(summary)?.[1];
  return {
    tokenName: quotedName && (JSON.parse(quotedName) as string),
    action: withoutTokenName(summary).replace(hashSuffix, ''),
  };
}

/** Reads the name from the audit summary of `project.remove@1`, which is in the hash chain and so never changes. */
export const purgedProjectNameIn = (summary: string): string | undefined =>
  /^remove deleted (?:project|environment) (.*) for good$/s.exec(summary)?.[1];

const withoutTokenName = (summary: string): string => summary.replace(tokenPrefix, '');

/** Reads the audit summary of `project.delete`. */
export const deletedEnvironmentNameIn = (summary: string): string | undefined =>
  /^delete environment (.*)$/s.exec(withoutTokenName(summary))?.[1];

/** Reads the audit summary of `project.update@2`. */
export function nameBeforeRenameIn(summary: string): string | undefined {
  const quotedName = /^rename project ("(?:[^"\\]|\\.)*") to /s.exec(withoutTokenName(summary))?.[1];
  return quotedName === undefined ? undefined : (JSON.parse(quotedName) as string);
}

/** Reads the audit summary of `project.update@1`, which lists the changed fields without their values. */
export const mentionsNameChange = (summary: string): boolean => withoutTokenName(summary).startsWith('change name');
