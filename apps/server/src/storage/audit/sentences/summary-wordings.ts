/**
 * Maps each stored summary to the sentence that readers see. The first pattern that matches is used. `{subject}` is the
 * subject's noun and name, and `{name}` its name alone. The other placeholders are defined in `summary-parts.ts`. In a
 * pattern, `?` makes a placeholder and the space before it optional.
 */
export type Wordings = Readonly<Record<string, string>>;

const userWordings: Wordings = {
  'log in': 'sign in as {name} with a password',
  'log in with the browser': 'sign in to cg as {name}',
  'sign in with the company account{groups}': 'sign in as {name} with SSO{groups}',
  'link the company account': 'link {subject} to an SSO account',
  'change the groups of the company account{groups}': 'update the SSO groups of {subject}{groups}',
  'end the logins of a user whom the provider refuses':
    'end the sessions of {subject}, whom the identity provider rejects',
  'revoke the tokens for programs of a user whom the provider has refused for a week':
    'revoke the API tokens of {subject}, whom the identity provider has rejected for a week',
  'suspend a user whom {text}': 'suspend {subject}, whom {text}',
  'resume a user whom {text}': 'reactivate {subject}, whom {text}',
  'unlink a suspended user from SSO': 'unlink {subject} from SSO',
  'create the first administrator {name?}': 'create {subject} as the first administrator',
  'create system administrator {name?}': 'create {subject} as a system administrator',
  'create user {name?}': 'create {subject}',
  'change nothing of user': 'save {subject} without changes',
  'change {fields} of user{clauses}': 'change the {fields} of {subject}{clauses}',
  'reset the password of user on the machine of {word}{clauses}':
    'reset the password of {subject} on node {word}{clauses}',
  'delete user': 'delete {subject}',
  'bring a deleted user back': 'restore {subject}',
  'remove a deleted user for good': 'permanently delete {subject}',
  'erase user': 'erase {subject}',
  'add user {word} to team {team}': 'add {subject} to {team}',
  'remove user {word} from team {team}': 'remove {subject} from {team}',
};

const sessionWordings: Wordings = {
  'let a program log in on {title}': 'approve cg login on the machine {title}',
  'renew a login': 'renew a session',
  'renew a login of user {user}': 'renew a session of {user}',
  'end a login of user {user}, because a refresh token of it was used twice':
    'end a session of {user}, because its refresh token was reused',
  'log out': 'sign out of a session',
  'log out user {user}': 'sign out {user}',
  'purge {count} expired logins': 'purge {count} expired session{s}',
};

const tokenWordings: Wordings = {
  'create token {quotedName} with the role {word} for project {project}':
    'create {subject} with the role {word}, limited to {project}',
  'create token {quotedName} with the role {word}': 'create {subject} with the role {word}',
  'create token {quotedName} for project {project}': 'create {subject}, limited to {project}',
  'create token {quotedName}': 'create {subject}',
  'create {word} token {quotedName} for project {project}': 'create {word} token {name}, limited to {project}',
  'create {word} token {quotedName}': 'create {word} token {name}',
  'revoke token {quotedName?} of user {user}': 'revoke {subject} of {user}',
};

const projectWordings: Wordings = {
  'create project {name} like {project}, with the environments {text}':
    'create {subject} like {project}, with the environments {text}',
  'create project {name} like {project}': 'create {subject} like {project}',
  'create project {name}': 'create {subject}',
  'create environment {name} like {project}{inheritance}': 'create {subject} like {project}{inheritance}',
  'create environment {name}{inheritance}': 'create {subject}{inheritance}',
  'rename project {oldName} to {quotedName}': 'rename {noun} {oldName} to {name}',
  'rename project {oldName} to {quotedName} and change its description':
    'rename {noun} {oldName} to {name} and change its description',
  'change nothing of project': 'save {subject} without changes',
  'change {fields} of project': 'change the {fields} of {subject}',
  'delete project {name} with its environments {text}': 'delete {subject} with its environments {text}',
  'delete project {name?}': 'delete {subject}',
  'delete environment {name}': 'delete {subject}',
  'bring a deleted project back': 'restore {subject}',
  'bring {name} back': 'restore {subject}',
  'remove a deleted project': 'permanently delete {subject}',
  'remove deleted {word} {name} for good': 'permanently delete {subject}',
  'erase the history of a deleted project {text}': 'erase the history of {subject} {text}',
  'replace the API key at once': 'rotate the default API key of {subject} without a grace period',
  'replace the API key, the old one works {seconds} s more':
    'rotate the default API key of {subject} with a grace period of {seconds}',
  'end {count} replaced API keys, whose grace period is over':
    'revoke {count} rotated API key{s} of {subject} after the grace period',
  'protect project: {approvals} approvals, undo for {hours} hours, emergencies by {emergencyRole}{secrets}{approvers}':
    'protect {subject}{secrets}: {approvals}{approvers}, {hours}, {emergencyRole}',
  'lift the protection of the project': 'remove the protection of {subject}',
  'set safeguards: stages {stages}, {count} checks, size guard {word}{clauses}':
    'set the safeguards of {subject}: {stages}, {count} check{s}, size guard {word}{clauses}',
  'set delegation: {delegation}': 'set the delegation of {subject}: {delegation}',
  'set retention: versions {count}, days {days}': 'set the retention of {subject} to {count} version{s} and {days}',
  'turn retention off': 'turn off retention for {subject}',
};

const configWordings: Wordings = {
  'roll config {key} back to version {count}{note}': 'roll back {subject} to version {count}{note}',
  'erase versions of config {key}: {count}': 'erase version {count} of {subject}',
  'erase versions of config {key}: {text}': 'erase versions {text} of {subject}',
  'share config {key} with {project}': 'share {subject} with {project}',
  'stop sharing config {key} with {project}': 'stop sharing {subject} with {project}',
  'link config {key} from {project}': 'link {subject} from {project}',
  'unlink config {key}{rest}': 'unlink {subject}{rest}',
  'update linked config {key}{clauses}{note}': 'update linked {subject}{clauses}{note}',
  '{word} config {key}{note}': '{word} {subject}{note}',
};

const changesetWordings: Wordings = {
  '{intent}publish request: apply changeset {title}{note}': '{intent}publish change request {title}{note}',
  'finish rollout: apply changeset {title}{note}': 'finish the rollout and publish change request {title}{note}',
  '{intent}apply changeset {title}{note}': '{intent}apply changeset {title}{note}',
};

const requestWordings: Wordings = {
  'confirm emergency request {quotedName?}': 'acknowledge {subject} as an emergency change',
  'start unstaged rollout {quotedName?}': 'start the rollout of {subject} without stages',
  '{word} rollout {quotedName?}': '{word} the rollout of {subject}',
  '{word} request {quotedName?}': '{word} {subject}',
  'comment on a change request': 'comment on {subject}',
  '{word} comment {count} on a change request': '{word} a comment on {subject}',
};

const schemaWordings: Wordings = {
  'create schemas {name}{clauses} together{note}': 'create schemas {name}{clauses} together{note}',
  'update schema {name?} and take it from its project{note}': 'update {subject} and remove its owner{note}',
  'update schema {name?} and give it to a project{note}': 'update {subject} and assign it to a project{note}',
  'bring a deleted schema back': 'restore {subject}',
  'bring schema {name} back': 'restore {subject}',
  'remove a deleted schema': 'permanently delete {subject}',
  'remove deleted schema {name} for good': 'permanently delete {subject}',
  'hold changes of configs {text}': 'pause changes to the configs of {subject} while it is updated',
  'release changes of configs {text}': 'resume changes to the configs of {subject}',
  '{word} schema {name?}{note}': '{word} {subject}{note}',
};

const secretWordings: Wordings = {
  'put secret {key}{note}': 'set {subject}{note}',
  'rotate secret {key} by change request {word}': 'rotate {subject} through a change request',
  'finish rollout: rotate secret {key} by change request {word}': 'finish the rollout and rotate {subject}',
  'repeat the current value of secret {key} by change request {word}':
    'set {subject} to its current value through a change request',
  'finish rollout: repeat the current value of secret {key} by change request {word}':
    'finish the rollout and set {subject} to its current value',
  'repeat the current value of secret {key}{note}': 'set {subject} to its current value{note}',
  'undo the rotation of secret {key}{note}': 'undo the rotation of {subject}{note}',
  'purge the obsolete value of secret {key}': 'purge the previous value of {subject}',
  'delete secret {key}': 'delete {subject}',
};

const webhookWordings: Wordings = {
  'create webhook to {name}': 'create {subject}',
  'change webhook: nothing': 'save {subject} without changes',
  'change webhook: to enabled': 'enable {subject}',
  'change webhook: to disabled': 'disable {subject}',
  'change webhook: {webhookChanges}': 'update {subject}: {webhookChanges}',
  'disable webhook, because {reason}': 'disable {subject}, because {reason}',
  'send the event of index {count} to the webhook again': 'redeliver event {count} to {subject}',
  'rotate the secret of a webhook': 'rotate the secret of {subject}',
  'bring a deleted webhook back': 'restore {subject}',
  'remove a deleted webhook for good': 'permanently delete {subject}',
  '{word} webhook': '{word} {subject}',
};

const clusterWordings: Wordings = {
  'The cluster runs at version {count}': 'raise the cluster version to {count}',
  'The cluster was to run at version {count}, {text}':
    'keep the cluster version, because not all nodes support version {count}',
  'This cluster goes on with the state of {word} at index {count}, restored':
    'restore the cluster from a backup taken at log index {count}',
  'This cluster goes on with the state of {word} at index {count}, recovered':
    'recover the cluster from a surviving node at log index {count}',
  'hand leadership over': 'transfer leadership to another node',
  'hand leadership over to {word}': 'transfer leadership to node {word}',
  'encrypt {count} secrets anew': 're-encrypt {count} secret{s}',
  'encrypt the URLs of {count} webhooks': 'encrypt the URL{s} of {count} webhook{s}',
};

interface SubjectType {
  /** Omitted if subjects of this type have no name. */
  readonly noun?: string;
  /** Whether a name is free text that needs quotes. */
  readonly isQuoted?: true;
  readonly wordings: Wordings;
}

export const subjectTypes: Readonly<Record<string, SubjectType>> = {
  user: { noun: 'user', wordings: userWordings },
  session: { wordings: sessionWordings },
  token: { noun: 'API token', isQuoted: true, wordings: tokenWordings },
  project: { noun: 'project', wordings: projectWordings },
  config: { noun: 'config', wordings: configWordings },
  changeset: { wordings: changesetWordings },
  request: { noun: 'change request', isQuoted: true, wordings: requestWordings },
  schema: { noun: 'schema', wordings: schemaWordings },
  secret: { noun: 'secret', wordings: secretWordings },
  webhook: { noun: 'webhook', wordings: webhookWordings },
  cluster: { wordings: clusterWordings },
  'api-key': {
    noun: 'API key',
    wordings: {
      'create API key {name} for all configs': 'create {subject} for all configs',
      'create API key {name} for {text}': 'create {subject} for the configs {text}',
      'revoke API key {name}': 'revoke {subject}',
    },
  },
  // The subject of a role is the user who has it.
  role: {
    noun: 'user',
    wordings: {
      'grant the role {word} to user {key}': 'grant the role {word} to {subject}',
      'change the role of user {key} to {word}': 'change the role of {subject} to {word}',
      'revoke the role of user {key}': 'revoke the role of {subject}',
    },
  },
  group: {
    wordings: {
      'give group {title} the role {word}': 'grant the role {word} to group {title}',
      'take the role of group {title} away': 'revoke the role of group {title}',
    },
  },
  team: {
    noun: 'team',
    wordings: {
      'give team {name} the role {word}{rest}': 'grant the role {word} to {subject}{rest}',
      'revoke the role of team {name}': 'revoke the role of {subject}',
      '{word} team {name}': '{word} {subject}',
    },
  },
  member: {
    wordings: {
      'add the node {word} at {text}': 'add node {word} at {text}',
      'let the node {word} vote': 'promote node {word} to voter',
      'take the vote of the node {word}': 'demote node {word} to learner',
      'remove the node {word}': 'remove node {word}',
      '{word} is at {text} and runs {key}': 'register node {word} at {text} with version {key}',
    },
  },
};
