/**
 * Current wording for the messages of released commands. A rejection is stored in the replicated state, and nodes of
 * different releases must compute the same state hash, so `apply` can never change its text. Responses translate it.
 * `%` stands for a variable part, and the parts keep their order.
 */
const currentWording: Readonly<Record<string, string>> = {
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
  '% has a value that ends already, by request %.': '% already has a temporary change, from change request %.',
  'Changed since, and left as it is: %': 'Modified after publishing, so not reverted: %',
  'Nobody approves their own request, administrators neither.':
    'You cannot approve your own change request, even as an administrator.',
  'It was no emergency, so there is nothing to confirm.':
    'This was not an emergency change, so there is nothing to acknowledge.',
  'Somebody else has to look at an emergency.': 'Another editor must acknowledge your emergency change.',
  'A request changes at least one config.': 'A change request must change at least one config.',
  'At most % requests wait in a project.': 'A project can have at most % pending change requests.',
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

const translations = Object.entries(currentWording).map(([released, current]) => ({
  pattern: new RegExp(`^${released.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replaceAll('%', '(.{1,2000}?)')}$`),
  current,
}));

/** Returns the current wording of a message. Any other text is returned unchanged. */
export function inCurrentWording(message: string): string {
  for (const { pattern, current } of translations) {
    const parts = pattern.exec(message)?.slice(1);
    if (parts) return current.replaceAll('%', () => inCurrentWording(parts.shift() ?? ''));
  }
  return message;
}
