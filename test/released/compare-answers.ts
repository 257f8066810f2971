import { parse } from 'yaml';
import type { Answer, Answered } from './questions';

export const chatWebhook = /"format":"slack"/;

/** Response fields whose values are not compared, and why. Fields are matched by their path, without array indexes. */
const notKept: readonly {
  readonly path: RegExp;
  /** Limits the exception to responses whose recorded text matches. */
  readonly text?: RegExp;
  readonly members: RegExp;
  readonly because: string;
}[] = [
  {
    path: /\/webhooks\b/,
    text: chatWebhook,
    members: /^(items\.)?modIndex$/,
    because: 'the URL of a chat webhook is encrypted after the upgrade',
  },
  { path: /./, members: /^requestId$/, because: 'it is unique per request' },
  { path: /./, members: /^nextCursor$/, because: 'cursors are opaque' },
  { path: /^\/problems/, members: /^items\.(title|explanation)$/, because: 'it is human-readable text' },
  { path: /^\/v1\/requests/, members: /^(items\.)?problem$/, because: 'it is human-readable text' },
  { path: /\/promotions$/, members: /^changesets\.items\.errors\.message$/, because: 'it is human-readable text' },
  { path: /^\/ready/, members: /^checks\.\w+\.detail$/, because: 'it is human-readable text' },
  {
    path: /\/configs\/large\/diff/,
    members: /^(patch|changes)$/,
    because: 'a busy node returns a coarser diff',
  },
  { path: /^\/v1\/auth\/sessions/, members: /^items\.isCurrent$/, because: 'it depends on the calling session' },
  {
    path: /\/tokens$/,
    members: /^items\.lastUsedOn$/,
    because: 'the recorded requests use the tokens, and a shared database has the current date',
  },
  { path: /^\/v1\/audit\/verify/, members: /^(checked|headIndex|headHash)$/, because: 'the audit log keeps growing' },
  { path: /\/(promotions|revert)$/, members: /^(changesets\.)?createdAt$/, because: 'a dry run has the current time' },
  { path: /\/instances$/, members: /^(index|startingNodes)$/, because: 'it depends on when the node was started' },
  {
    path: /^\/v1\/cluster$/,
    members:
      /^(term|(commit|applied|flushed)Index|stateHash|clusterVersion|members\.(apiAddress|version|matchIndex|lastContactMs))$/,
    because: 'the log keeps growing, with a different build on a different port',
  },
];
const textOfProblems = /^(title|detail)$/;

/** Lists that gain items in later builds. Recorded items are matched by ID or code. */
const growing = /^\/(problems|v1\/auth\/sessions|v1\/projects\/[^/]+\/permissions)(\?|$)/;

/** Returns one line for each thing that the current response has lost or changed. New fields are allowed. */
export function answerDifferences(released: Answered, today: Answer): readonly string[] {
  const { path, status, type } = released;
  if (today.status !== status || today.type !== type)
    return [`was ${status} ${type} and is ${today.status} ${today.type}: ${today.text.slice(0, 500)}`];
  if (today.text === released.text) return [];
  if (path === '/metrics') return metricDifferences(released.text, today.text);
  if (type === 'text/html') return [];
  const isProblem = type === 'application/problem+json';
  const isKept = (member: string): boolean =>
    !(isProblem && textOfProblems.test(member)) &&
    !notKept.some(
      (rule) => rule.path.test(path) && rule.members.test(member) && (rule.text?.test(released.text) ?? true),
    );
  const read = type === 'application/yaml' ? (text: string): unknown => parse(text) : exactly;
  return differences(read(released.text), read(today.text), '', { isKept, mayGrow: growing.test(path) });
}

interface Rules {
  readonly isKept: (member: string) => boolean;
  readonly mayGrow: boolean;
}

function differences(released: unknown, today: unknown, at: string, rules: Rules): readonly string[] {
  const pattern = at.replace(/\.\d+(?=\.|$)/g, '');
  if (!rules.isKept(pattern))
    return typeof released === typeof today || released === null || today === null ? [] : [`${at} changed its type`];
  if (Array.isArray(released) && Array.isArray(today)) {
    if (!rules.mayGrow && released.length !== today.length)
      return [`${at} had ${released.length} items and has ${today.length}`];
    return released.flatMap((item: unknown, index) =>
      differences(
        item,
        rules.mayGrow ? today.find((each) => nameOf(each) === nameOf(item)) : today[index],
        `${at}.${index}`,
        rules,
      ),
    );
  }
  if (isObject(released) && isObject(today))
    return Object.keys(released).flatMap((name) => {
      const member = at === '' ? name : `${at}.${name}`;
      return Object.hasOwn(today, name)
        ? differences(released[name], today[name], member, rules)
        : [`${member} was removed`];
    });
  return released === today ? [] : [`${at} was ${shown(released)} and is ${shown(today)}`];
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const nameOf = (item: unknown): unknown => (isObject(item) ? (item['id'] ?? item['code']) : item);

const shown = (value: unknown): string => (JSON.stringify(value) ?? 'nothing').slice(0, 200);

/** Parses JSON with numbers kept as text, because not every client treats 1e21 and 1E+21 the same. */
export const exactly = (json: string): unknown =>
  JSON.parse(
    json.replace(/"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g, (token) => (token.startsWith('"') ? token : `"number ${token}"`)),
  );

/** Dashboards and alerts depend on metric names, types and labels. */
function metricDifferences(released: string, today: string): readonly string[] {
  const now = new Set(metricNames(today));
  return metricNames(released).flatMap((name) => (now.has(name) ? [] : [`${name} was removed`]));
}

export const metricNames = (text: string): readonly string[] =>
  [...text.matchAll(/^# TYPE (\S+ \w+)$/gm)].map(([, name = '']) => name);
