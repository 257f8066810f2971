import type { Problem } from './problem';

/** Changes that the current state does not allow. */
export const conflictProblems = {
  'version-conflict': {
    status: 409,
    title: 'Somebody else was faster',
    explanation:
      'The resource is no longer what the request expects (409 for expectedVersion, 412 for If-Match). "currentVersion" of a config or a schema, and with 412 the header ETag, is what it is now: read it, merge your change and try again.',
  },
  'import-differs': {
    status: 409,
    title: 'The file differs from what is here',
    explanation:
      'Nothing was imported. "errors" names what differs: import again with onConflict=skip to leave it as it is here, or with replace to overwrite it. Schemas belong to all projects and are never overwritten by an import: change them first, or the file.',
  },
  'email-taken': {
    status: 409,
    title: 'The e-mail is taken',
    explanation: 'Another user has this e-mail. E-mails are compared in lower case.',
  },
  'key-taken': {
    status: 409,
    title: 'The key is taken',
    explanation: 'The project already has a config with this key. Update it instead.',
  },
  'name-taken': {
    status: 409,
    title: 'The name is taken',
    explanation: 'Another one has this name. Choose another name.',
  },
  'role-exists': {
    status: 409,
    title: 'The user already has a role here',
    explanation: 'A user holds one role in a project. Change it with PATCH.',
  },
  'schema-id-taken': {
    status: 409,
    title: 'Another schema has this $id',
    explanation: 'References between schemas are resolved by $id, so an $id can be stored once.',
  },
  'schema-in-use': {
    status: 409,
    title: 'The schema is in use',
    explanation: 'Configs use this schema or other schemas refer to it. Move them first.',
  },
  'schema-breaks-configs': {
    status: 409,
    title: 'Configs would no longer be valid',
    explanation:
      'Some configs would break the new schema; "breaks" names them, and "hidden" counts others that it might break. POST .../impact shows the same without changing anything.',
  },
  'last-admin': {
    status: 409,
    title: 'This is the last system administrator',
    explanation: 'At least one system administrator must remain. Appoint another one first.',
  },
  'last-voter': {
    status: 409,
    title: 'The last voter must stay',
    explanation: 'Without a voter the cluster could never decide anything again. Add or promote another node first.',
  },
  'node-id-used': {
    status: 409,
    title: 'The node id was used before',
    explanation:
      'A node id belongs to one life of one disk. A node whose disk was emptied, or that was removed, joins again under a new NODE_ID.',
  },
  'quorum-at-risk': {
    status: 409,
    title: 'Too few voters would be left that live',
    explanation:
      'Without this voter those that can be reached would be no majority, and nothing could be decided any more. Bring the dead ones back, or remove them first.',
  },
  'node-not-joinable': {
    status: 409,
    title: 'There is no such node to take in',
    explanation:
      'At the address no empty node of this id waits to be taken in. Start it with an empty data directory, CLUSTER_JOIN and the CLUSTER_SECRET of the cluster; the detail says what was found.',
  },
  'cluster-not-empty': {
    status: 409,
    title: 'The cluster is not empty',
    explanation:
      'A backup is restored into a new cluster of one node in which there are no projects, schemas or configs, and no user but the first administrator. The detail says what there is.',
  },
  'replicas-come-and-go': {
    status: 409,
    title: 'The replicas of a shared database are no members',
    explanation:
      'With CONSENSUS=database a replica belongs to the cluster as long as it runs: start one to add it, stop it to remove it. None has a vote.',
  },
  'membership-change-pending': {
    status: 409,
    title: 'A membership change is under way',
    explanation: 'One change of members at a time. Wait until the last one is committed.',
  },
  'project-has-environments': {
    status: 409,
    title: 'The project has environments',
    explanation:
      'The detail names them. Delete them first, or delete them with the project: `include=environments`. While the cluster is upgraded from a release that could not bring them back, only the first is possible.',
  },
  'request-changed': {
    status: 409,
    title: 'The request was edited',
    explanation:
      'An approval is for what you have read. "hash" names another content than the request has now: read it again, then decide.',
  },
  'request-not-ready': {
    status: 409,
    title: 'The request cannot be published now',
    explanation:
      'The detail says what it waits for, or what stopped it. Its author can edit it; GET /v1/requests/{id} says more.',
  },
  'request-closed': {
    status: 409,
    title: 'The request is closed',
    explanation: 'It was published or withdrawn. Make a new one.',
  },
  'too-many-requests': {
    status: 409,
    title: 'Too many requests wait in the project',
    explanation: 'Publish, reject or withdraw some of them first.',
  },
  'too-many-edits': {
    status: 409,
    title: 'The change request was edited too often',
    explanation: 'Withdraw it and open a new one.',
  },
  'too-many-emergencies': {
    status: 409,
    title: 'Too many of your emergency changes are unacknowledged',
    explanation: 'Ask another editor to acknowledge some of them, or to make this change.',
  },
  'account-not-linked': {
    status: 409,
    title: 'Somebody here has this address',
    explanation:
      'The address of the company account belongs to a user who has a password here. Type that password once: from then on the user signs in with the account.',
  },
  'code-used': {
    status: 409,
    title: 'The code was used before',
    explanation: 'A code lets one program log in, once. Run `cg login` again for another one.',
  },
  'account-linked': {
    status: 409,
    title: 'The account is linked already',
    explanation: 'An account at the provider belongs to one user here. Sign in with it.',
  },
  'secret-in-use': {
    status: 409,
    title: 'Configs refer to the secret',
    explanation: 'The detail names them. Change them first; then the secret can be deleted.',
  },
  'too-many-secrets': {
    status: 409,
    title: 'There are too many secrets, or too many configs with the same one',
    explanation: 'The detail says which limit is reached.',
  },
  'too-many-environments': {
    status: 409,
    title: 'The project has too many environments',
    explanation: 'Delete one that is not needed any more.',
  },
  'nested-environment': {
    status: 409,
    title: 'An environment has no environments of its own',
    explanation: 'There is one level. Make it in the project that "parentId" of the environment names.',
  },
  'not-an-environment': {
    status: 409,
    title: 'The project is no environment',
    explanation:
      'Only an environment is promoted to, and only it has overrides. POST .../environments makes one; GET /v1/projects?include=environments lists them.',
  },
  'too-many-tokens': {
    status: 409,
    title: 'The user has too many tokens',
    explanation: 'Revoke one that no program uses any more; "lastUsedOn" tells which.',
  },
  'too-many-webhooks': {
    status: 409,
    title: 'The project has too many webhooks',
    explanation: 'Delete one that is not needed any more, or have one receiver pass on what it is told.',
  },
  'webhook-disabled': {
    status: 409,
    title: 'The webhook is disabled',
    explanation:
      'It sends nothing. "disabledReason" of the webhook says why: enable it with PATCH, or rotate its secret when it was restored from a backup.',
  },
  'webhook-busy': {
    status: 409,
    title: 'Too many deliveries wait',
    explanation:
      'The receiver has refused so many deliveries that no other may wait. Send one of them again to try it.',
  },
  'mirror-off': {
    status: 409,
    title: 'This node keeps no mirror',
    explanation:
      'Configs are copied to Redis by nodes that have REDIS_URL and REDIS_MIRROR=true. Set both, or ask one that has.',
  },
} as const satisfies Record<string, Problem>;
