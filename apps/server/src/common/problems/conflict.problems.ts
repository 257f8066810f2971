import type { Problem } from './problem';

/** Requests that conflict with the current state. */
export const conflictProblems = {
  'version-conflict': {
    status: 409,
    title: 'Version conflict',
    explanation:
      'The resource has changed since you read it (409 for expectedVersion, 412 for If-Match). For a config or ' +
      'schema, "currentVersion" is the current version; a 412 also carries the current ETag. Read the resource ' +
      'again, merge your change and retry.',
  },
  'version-in-use': {
    status: 409,
    title: 'Version is in use',
    explanation:
      'Nothing was erased, because a version is the current one, or because an environment, a change request, a ' +
      'rollout, a temporary change or the undo window depends on it. "errors" says how to release each version.',
  },
  'config-linked': {
    status: 409,
    title: 'Config is linked',
    explanation:
      'A linked config is a read-only copy, which changes only with its source. Change it in the project that owns ' +
      'it, or unlink it. A copy cannot be shared, and a source or its project cannot be deleted while it has copies.',
  },
  'link-conflict': {
    status: 409,
    title: 'Config cannot be shared or linked',
    explanation:
      'Linking must not change what services read, so an existing config must have the same value as the shared ' +
      'one, and have no temporary change or open change request. A config that a temporary change created cannot ' +
      'be shared.',
  },
  'would-weaken': {
    status: 409,
    title: 'Request would weaken the project',
    explanation:
      "The request has `tightenOnly`, but at least one setting of the project's protection or safeguards is stricter " +
      'than requested. Omit that setting to keep it. To weaken it, omit `tightenOnly` (cg: add `--weaken`).',
  },
  'source-less-protected': {
    status: 409,
    title: 'Shared config is less protected than its consumer',
    explanation:
      "The owner's protection and safeguards govern a shared config, so they must be at least as strict as those " +
      'of each project that links it. Protect the owner first, or weaken the consumer first.',
  },
  'too-many-copies': {
    status: 409,
    title: 'Too many copies of shared configs',
    explanation:
      'One change, rotation or expiry writes at most 200 copies with 16 MiB in total. Change fewer shared configs ' +
      'at a time, make them smaller, or link them in fewer projects.',
  },
  'config-in-use': {
    status: 409,
    title: 'Config in use',
    explanation:
      'Unlinking or unsharing would delete a copy that running instances follow. "warnings" has the risk. Stop ' +
      'using the copy first, or repeat the request with accept=deletes-followed-config or confirm=true.',
  },
  'state-too-large': {
    status: 409,
    title: 'Memory budget exceeded',
    explanation:
      "Every node keeps all current values in memory, and this write would exceed the node's budget. Delete configs, " +
      'or give all nodes more memory. Reads, deletions, undos, rotations and small edits still work.',
  },
  'import-differs': {
    status: 409,
    title: 'Import conflicts with existing data',
    explanation:
      'Nothing was imported; "errors" lists the conflicts. Import again with onConflict=skip to keep the ' +
      'existing values, or onConflict=replace to overwrite them. Schemas are shared by all projects, so an ' +
      'import never overwrites them: update the schema or the file first.',
  },
  'email-taken': {
    status: 409,
    title: 'Email address already in use',
    explanation: 'Another user has this email address (compared case-insensitively). Use a different one.',
  },
  'key-taken': {
    status: 409,
    title: 'Config key already exists',
    explanation: 'The project already has a config with this key. Update that config, or choose a different key.',
  },
  'name-taken': {
    status: 409,
    title: 'Name already in use',
    explanation: 'Another resource of this type has the same name. Choose a different name.',
  },
  'role-exists': {
    status: 409,
    title: 'User is already a project member',
    explanation: 'A user has one role per project. Use PATCH to change it.',
  },
  'team-in-use': {
    status: 409,
    title: 'Team in use',
    explanation: 'The team has a role or is an approver. Revoke its roles and replace it as an approver first.',
  },
  'schema-id-taken': {
    status: 409,
    title: 'Schema $id already in use',
    explanation:
      'References between schemas are resolved by $id, so each $id must be unique. Update the existing schema, or ' +
      'use a different $id.',
  },
  'schema-in-use': {
    status: 409,
    title: 'Schema in use',
    explanation: 'Configs use this schema, or other schemas reference it. Switch them to another schema first.',
  },
  'schema-breaks-configs': {
    status: 409,
    title: 'Schema change breaks existing configs',
    explanation:
      'Some configs do not match the new schema. "breaks" lists them, and "hidden" counts others that may be ' +
      'affected but that you cannot see. Fix the configs or relax the schema; POST .../impact previews the ' +
      'result.',
  },
  'last-admin': {
    status: 409,
    title: 'Last system administrator',
    explanation: 'At least one system administrator must remain. Make another user an administrator first.',
  },
  'last-voter': {
    status: 409,
    title: 'Last voter',
    explanation: 'A cluster needs at least one voter to commit changes. Add or promote another node first.',
  },
  'node-id-used': {
    status: 409,
    title: 'Node ID already used',
    explanation: 'Node IDs cannot be reused. A node that was removed or lost its data must rejoin with a new NODE_ID.',
  },
  'quorum-at-risk': {
    status: 409,
    title: 'Quorum at risk',
    explanation:
      'Unreachable voters count towards the quorum size. Removing a reachable voter could therefore lose the ' +
      'quorum, and adding one would raise its size. Restart or remove the unreachable nodes first.',
  },
  'node-not-joinable': {
    status: 409,
    title: 'Node cannot join',
    explanation:
      'No empty node with this ID is waiting to join at that address; the detail says what was found. Start the ' +
      "node with an empty data directory, CLUSTER_JOIN and the cluster's CLUSTER_SECRET.",
  },
  'cluster-not-empty': {
    status: 409,
    title: 'Cluster not empty',
    explanation:
      'A backup can only be restored into a new single-node cluster with no projects, schemas or configs, and no ' +
      'users except the first administrator. The detail says what the cluster contains.',
  },
  'replicas-come-and-go': {
    status: 409,
    title: 'Membership is automatic with a shared database',
    explanation:
      'With CONSENSUS=database, a replica belongs to the cluster while it is running and has no vote. Start a ' +
      'replica to add it, and stop it to remove it.',
  },
  'membership-change-pending': {
    status: 409,
    title: 'Membership change in progress',
    explanation: 'Only one membership change can run at a time. Retry after the previous one has committed.',
  },
  'project-has-environments': {
    status: 409,
    title: 'Project has environments',
    explanation:
      'The detail lists them. Delete them first, or pass `include=environments` to delete them with the project.',
  },
  'request-changed': {
    status: 409,
    title: 'Change request was edited',
    explanation:
      'The change request no longer matches the "hash" that you sent. An approval covers only the content you ' +
      'reviewed, so review the change request again.',
  },
  'request-not-ready': {
    status: 409,
    title: 'Change request cannot be published',
    explanation:
      'The detail says what is blocking it. Its author can edit it; see GET /v1/requests/{id} for its full status.',
  },
  'rollout-running': {
    status: 409,
    title: 'Config is in a rollout',
    explanation:
      'Wait until the rollout finishes, or halt it. An emergency change or an undo halts it and is applied immediately.',
  },
  'rollout-not-ready': {
    status: 409,
    title: 'Rollout cannot take this step',
    explanation: 'The detail says why. See GET /v1/rollouts/{requestId} for its current state.',
  },
  'no-participants': {
    status: 409,
    title: 'No instance can take part in the rollout',
    explanation:
      'Only streaming instances of a current Node.js client, or of `cg agent` with a command, `--health` or `--metrics`, use ' +
      'candidates, unless they have never been healthy. Start one, or send `"unstaged": true` to publish the change immediately.',
  },
  'stages-required': {
    status: 409,
    title: 'Rollout required',
    explanation:
      "The project's safeguards require stages for updates. Open a change request with `stages`, and start it with " +
      'POST /v1/rollouts.',
  },
  'suspicious-change': {
    status: 409,
    title: 'Suspicious change',
    explanation:
      'A list, object or text of ten or more entries or lines would lose over half of them, or double. If that is intended, repeat ' +
      'the request with `confirm`.',
  },
  'request-closed': {
    status: 409,
    title: 'Change request is closed',
    explanation: 'The change request was already published or withdrawn. Open a new one.',
  },
  'too-many-requests': {
    status: 409,
    title: 'Too many open change requests',
    explanation: 'The project has reached its limit of open change requests. Publish, reject or withdraw some first.',
  },
  'too-many-edits': {
    status: 409,
    title: 'Too many edits to the change request',
    explanation: 'The change request has reached its edit limit. Withdraw it and open a new one.',
  },
  'too-many-comments': {
    status: 409,
    title: 'Too many comments on the change request',
    explanation:
      'You have reached your comment limit for this change request. You can still add a note when you approve or reject it.',
  },
  'too-many-emergencies': {
    status: 409,
    title: 'Too many unacknowledged emergency changes',
    explanation: 'Ask another editor to acknowledge some of your emergency changes, or to make this change.',
  },
  'account-not-linked': {
    status: 409,
    title: 'SSO account not linked',
    explanation:
      "A user with a password already has this SSO account's email address. Enter that password once to link the " +
      'account; after that, sign in with SSO.',
  },
  'code-used': {
    status: 409,
    title: 'Login code already used',
    explanation: 'A login code works only once. Run `cg login` again to get a new one.',
  },
  'account-linked': {
    status: 409,
    title: 'SSO account already linked',
    explanation: 'An account at the identity provider can be linked to only one user. Sign in with that account.',
  },
  'secret-in-use': {
    status: 409,
    title: 'Secret in use',
    explanation:
      'The detail lists the configs that reference this secret. Remove the references, then delete the secret.',
  },
  'secret-not-kept': {
    status: 409,
    title: 'Previous value not kept',
    explanation: 'Only the last rotation can be undone, for seven days, and only if it kept the previous value.',
  },
  'too-many-secrets': {
    status: 409,
    title: 'Secret limit reached',
    explanation:
      'There are too many secrets, or too many configs reference the same secret. The detail says which limit was reached.',
  },
  'too-many-environments': {
    status: 409,
    title: 'Too many environments',
    explanation: 'The project has reached its limit of environments. Delete one that you no longer need.',
  },
  'nested-environment': {
    status: 409,
    title: 'Environments cannot be nested',
    explanation: 'Create the environment in the base project, which is this environment\'s "parentId".',
  },
  'not-an-environment': {
    status: 409,
    title: 'Not an environment',
    explanation:
      'Promotions and overrides apply only to environments. Create one with POST .../environments, or list them ' +
      'with GET /v1/projects?include=environments.',
  },
  'too-many-tokens': {
    status: 409,
    title: 'Too many API tokens',
    explanation: 'The user has reached the limit of API tokens. Revoke one that is no longer in use; see "lastUsedOn".',
  },
  'too-many-api-keys': {
    status: 409,
    title: 'Too many API keys',
    explanation: 'The project has reached its limit of named API keys. Revoke one that is no longer in use.',
  },
  'risky-change': {
    status: 409,
    title: 'Risky change',
    explanation:
      'The change is probably a mistake, so nothing was written. Correct what ' +
      '"warnings" lists, or repeat the request with accept=CODE,CODE for the risks that you intend.',
  },
  'too-many-webhooks': {
    status: 409,
    title: 'Too many webhooks',
    explanation:
      'The project has reached its limit of webhooks. Delete one that you no longer need, or have one receiver ' +
      'forward events to the others.',
  },
  'webhook-disabled': {
    status: 409,
    title: 'Webhook disabled',
    explanation:
      'A disabled webhook sends no deliveries; its "disabledReason" says why. Enable it with PATCH or, if it was ' +
      'restored from a backup, rotate its secret.',
  },
  'webhook-busy': {
    status: 409,
    title: 'Too many queued deliveries',
    explanation:
      "The webhook's queue is full because the receiver keeps failing. Redeliver one of the queued deliveries " +
      'to test the receiver.',
  },
  'mirror-off': {
    status: 409,
    title: 'Redis mirror disabled',
    explanation:
      'Only nodes with REDIS_URL and REDIS_MIRROR=true mirror configs to Redis. Set both, or send the request to ' +
      'a node that has them.',
  },
} as const satisfies Record<string, Problem>;
