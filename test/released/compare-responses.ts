import { jsonText, parseStored } from '@config-guardian/values';
import { parse } from 'yaml';
import type { RecordedResponse, RecordedExchange } from './recorded-requests';

export const chatWebhookPattern = /"format":"slack"/;

/** Response fields whose values are not compared, and why. Fields are matched by their path, without array indexes. */
const ignoredFields: readonly {
  readonly path: RegExp;
  /** Limits the exception to responses whose recorded text matches. */
  readonly text?: RegExp;
  /** Limits the exception to releases before 0.4.0. */
  readonly isCorrection?: true;
  readonly fields: RegExp;
  readonly reason: string;
}[] = [
  {
    path: /\/webhooks\b/,
    text: chatWebhookPattern,
    fields: /^(items\.)?modIndex$/,
    reason: 'the URL of a chat webhook is encrypted after the upgrade',
  },
  { path: /./, fields: /^requestId$/, reason: 'it is unique per request' },
  { path: /./, fields: /^nextCursor$/, reason: 'cursors are opaque' },
  { path: /^\/problems/, fields: /^items\.(title|explanation)$/, reason: 'it is human-readable text' },
  { path: /^\/v1\/requests/, fields: /^(items\.)?problem$/, reason: 'it is human-readable text' },
  {
    path: /^\/v1\/rollouts\//,
    fields: /^(waitingFor|(untried|assessments|recovery|warnings)\.message)$/,
    reason: 'it is human-readable text',
  },
  { path: /^\/v1\/activity/, fields: /^items\.health\.(apps\.)?message$/, reason: 'it is human-readable text' },
  { path: /\/revert$/, fields: /^items\.errors\.message$/, reason: 'it is human-readable text' },
  {
    path: /\/promotions$/,
    fields: /^(changesets\.items\.errors|unmerged)\.message$/,
    reason: 'it is human-readable text',
  },
  {
    path: /\/last-changes/,
    isCorrection: true,
    fields: /^items\.(key|version|operation)$/,
    reason: 'these recordings have the last key of a changeset instead of the first',
  },
  { path: /^\/ready/, fields: /^cluster(Id|Version)$/, reason: 'a restore changes the ID, and an upgrade the version' },
  { path: /^\/ready/, fields: /^checks\.\w+\.detail$/, reason: 'it is human-readable text' },
  {
    path: /\/configs\/large\/diff/,
    fields: /^(patch|changes)$/,
    reason: 'a busy node returns a coarser diff',
  },
  { path: /^\/v1\/auth\/sessions/, fields: /^items\.isCurrent$/, reason: 'it depends on the calling session' },
  {
    path: /\/tokens$/,
    fields: /^items\.lastUsedOn$/,
    reason: 'the recorded requests use the tokens, and a shared database has the current date',
  },
  {
    path: /^\/v1\/audit\?/,
    fields: /^items\.sentence\.(beforeName|afterName)$/,
    reason: 'it is human-readable text',
  },
  {
    path: /^\/v1\/audit\?.*&production=true$/,
    fields: /^items$/,
    reason: 'since 0.10.0, it also lists the changes of access to production, so a page has other records',
  },
  { path: /^\/v1\/audit\/verify/, fields: /^(checked|headIndex|headHash)$/, reason: 'the audit log keeps growing' },
  { path: /\/(promotions|revert)$/, fields: /^(changesets\.)?createdAt$/, reason: 'a dry run has the current time' },
  {
    path: /^\/v1\/rollouts\//,
    fields: /^waitingCause$/,
    reason: 'a node that has just started still waits for reports',
  },
  {
    path: /^\/v1\/rollouts\//,
    text: /"type":"finished",[^}]*"reason":"/,
    fields: /^events\.actor(Id|Name)$/,
    reason: 'since 0.10.0, a rollout that was finished early names the user who did it',
  },
  {
    path: /\/api-keys$/,
    fields: /^items\.(lastUsedAt|lastUsedOn|recentlyUsed)$/,
    reason: 'the recorded requests use the API keys',
  },
  { path: /^\/v1\/access-review/, fields: /\.lastUsedOn$/, reason: 'the recorded requests use the API keys' },
  { path: /^\/v1\/overview/, fields: /\.apiKeyUsedAt$/, reason: 'the recorded requests use the API keys' },
  {
    path: /\/(instances|api-keys)$/,
    fields: /^(index|startingNodes)$/,
    reason: 'it depends on when the node was started',
  },
  {
    path: /^\/v1\/cluster$/,
    fields:
      /^(term|(commit|applied|flushed)Index|stateHash|clusterVersion|members\.(apiAddress|version|matchIndex|lastContactMs))$/,
    reason: 'the log keeps growing, with a different build on a different port',
  },
];
const problemTextFields = /^(title|detail)$/;

/** Wrong results that releases before 0.4.0 returned. Each correction turns the recorded body into the right one. */
const corrections: readonly { readonly text: RegExp; readonly correct: (text: string) => string }[] = [
  {
    // The undo of a creation that was edited later proposed an item without a schema, which nobody could submit.
    text: /^\{"items":\[\{[^{]*"operation":"update","schemaId":""/,
    correct: () => '{"items":[],"preview":[],"hasMore":false}',
  },
  {
    // A promotion copied a temporary value, which then never expired. It now skips that config.
    text: /"sourceUntil":/,
    correct(text) {
      const promotion = parseStored(text) as { changesets: { items: object[] }[] };
      for (const changeset of promotion.changesets)
        changeset.items = changeset.items.filter((item) => !('sourceUntil' in item));
      return jsonText(promotion);
    },
  },
];

/** Running temporary changes had no actions before 0.4.0. */
const withoutNewActions = (text: string): string => text.replaceAll('"actions":["expire"]', '"actions":[]');

/** Lists that gain items in later builds. Recorded items are matched by ID or code. */
const growingLists = /^\/(problems|v1\/auth\/sessions|v1\/projects\/[^/]+\/permissions)(\?|$)/;

/**
 * Returns one line for each thing that the current response has lost or changed. New fields are allowed. Only releases
 * before 0.4.0 need corrections.
 */
export function responseDifferences(
  released: RecordedExchange,
  current: RecordedResponse,
  needsCorrections = false,
): readonly string[] {
  const { path, status, type } = released;
  if (current.status !== status || current.type !== type)
    return [`was ${status} ${type} and is ${current.status} ${current.type}: ${current.text.slice(0, 500)}`];
  if (current.text === released.text) return [];
  if (path === '/metrics') return metricDifferences(released.text, current.text);
  if (type === 'text/html') return [];
  const isProblem = type === 'application/problem+json';
  const isCompared = (field: string): boolean =>
    !(isProblem && problemTextFields.test(field)) &&
    !ignoredFields.some(
      (rule) =>
        (needsCorrections || !rule.isCorrection) &&
        rule.path.test(path) &&
        rule.fields.test(field) &&
        (rule.text?.test(released.text) ?? true),
    );
  const read = type === 'application/yaml' ? (text: string): unknown => parse(text) : parseWithExactNumbers;
  const correction = needsCorrections ? corrections.find(({ text }) => text.test(released.text)) : undefined;
  const expected = correction?.correct(released.text) ?? released.text;
  return differences(read(expected), read(needsCorrections ? withoutNewActions(current.text) : current.text), '', {
    isCompared,
    mayGrow: growingLists.test(path),
  });
}

interface Rules {
  readonly isCompared: (field: string) => boolean;
  readonly mayGrow: boolean;
}

function differences(released: unknown, current: unknown, fieldPath: string, rules: Rules): readonly string[] {
  const pattern = fieldPath.replace(/\.\d+(?=\.|$)/g, '');
  if (!rules.isCompared(pattern))
    return typeof released === typeof current || released === null || current === null
      ? []
      : [`${fieldPath} changed its type`];
  if (Array.isArray(released) && Array.isArray(current)) {
    if (!rules.mayGrow && released.length !== current.length)
      return [`${fieldPath} had ${released.length} items and has ${current.length}`];
    return released.flatMap((item: unknown, index) =>
      differences(
        item,
        rules.mayGrow ? current.find((candidate) => idOf(candidate) === idOf(item)) : current[index],
        `${fieldPath}.${index}`,
        rules,
      ),
    );
  }
  if (isObject(released) && isObject(current))
    return Object.keys(released).flatMap((name) => {
      const field = fieldPath === '' ? name : `${fieldPath}.${name}`;
      return Object.hasOwn(current, name)
        ? differences(released[name], current[name], field, rules)
        : [`${field} was removed`];
    });
  return released === current ? [] : [`${fieldPath} was ${format(released)} and is ${format(current)}`];
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const idOf = (item: unknown): unknown => (isObject(item) ? (item['id'] ?? item['code']) : item);

const format = (value: unknown): string => (JSON.stringify(value) ?? 'nothing').slice(0, 200);

/** Parses JSON with numbers kept as text, because not every client treats 1e21 and 1E+21 the same. */
export const parseWithExactNumbers = (json: string): unknown =>
  JSON.parse(
    json.replace(/"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g, (token) => (token.startsWith('"') ? token : `"number ${token}"`)),
  );

/** Dashboards and alerts depend on metric names, types and labels. */
function metricDifferences(released: string, current: string): readonly string[] {
  const now = new Set(metricNames(current));
  return metricNames(released).flatMap((name) => (now.has(name) ? [] : [`${name} was removed`]));
}

export const metricNames = (text: string): readonly string[] =>
  [...text.matchAll(/^# TYPE (\S+ \w+)$/gm)].map(([, name = '']) => name);
