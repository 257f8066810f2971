import { parse } from 'yaml';
import type { Answer, Answered } from './questions';

export const chatWebhook = /"format":"slack"/;

/** What of an answer is not kept, and why. Members are named by their path, items without their place. */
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
  { path: /./, members: /^requestId$/, because: 'each request has its own' },
  { path: /./, members: /^nextCursor$/, because: 'a cursor means something to the node alone' },
  { path: /^\/problems/, members: /^items\.(title|explanation)$/, because: 'people read it' },
  { path: /^\/v1\/requests/, members: /^(items\.)?problem$/, because: 'people read it' },
  { path: /\/promotions$/, members: /^changesets\.items\.errors\.message$/, because: 'people read it' },
  { path: /^\/ready/, members: /^checks\.\w+\.detail$/, because: 'people read it' },
  {
    path: /\/configs\/large\/diff/,
    members: /^(patch|changes)$/,
    because: 'a busy node tells a large difference in larger pieces',
  },
  { path: /^\/v1\/auth\/sessions/, members: /^items\.isCurrent$/, because: 'it depends on who asks' },
  {
    path: /\/tokens$/,
    members: /^items\.lastUsedOn$/,
    because: 'the questions use the tokens, today by the clock of a database',
  },
  { path: /^\/v1\/audit\/verify/, members: /^(checked|headIndex|headHash)$/, because: 'the trail goes on' },
  { path: /\/(promotions|revert)$/, members: /^(changesets\.)?createdAt$/, because: 'a dry run is of the moment' },
  { path: /\/instances$/, members: /^(index|startingNodes)$/, because: 'it depends on when the node was started' },
  {
    path: /^\/v1\/cluster$/,
    members:
      /^(term|(commit|applied|flushed)Index|stateHash|clusterVersion|members\.(apiAddress|version|matchIndex|lastContactMs))$/,
    because: 'the log goes on, with another build on another port',
  },
];
const textOfProblems = /^(title|detail)$/;

/** Lists that get items of their own in later builds; what was in them is found by what names it. */
const growing = /^\/(problems|v1\/auth\/sessions|v1\/projects\/[^/]+\/permissions)(\?|$)/;

/** What an answer of today has lost or changed, a line each; new members are welcome. */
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
  const place = at.replace(/\.\d+(?=\.|$)/g, '');
  if (!rules.isKept(place))
    return typeof released === typeof today || released === null || today === null ? [] : [`${at} is of another type`];
  if (Array.isArray(released) && Array.isArray(today)) {
    if (!rules.mayGrow && released.length !== today.length)
      return [`${at} had ${released.length} items and has ${today.length}`];
    return released.flatMap((item: unknown, place) =>
      differences(
        item,
        rules.mayGrow ? today.find((each) => nameOf(each) === nameOf(item)) : today[place],
        `${at}.${place}`,
        rules,
      ),
    );
  }
  if (isObject(released) && isObject(today))
    return Object.keys(released).flatMap((name) => {
      const member = at === '' ? name : `${at}.${name}`;
      return Object.hasOwn(today, name)
        ? differences(released[name], today[name], member, rules)
        : [`${member} is gone`];
    });
  return released === today ? [] : [`${at} was ${shown(released)} and is ${shown(today)}`];
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const nameOf = (item: unknown): unknown => (isObject(item) ? (item['id'] ?? item['code']) : item);

const shown = (value: unknown): string => (JSON.stringify(value) ?? 'nothing').slice(0, 200);

/** Parsed with the text of each number instead of its value: 1e21 and 1E+21 are not the same to every reader. */
export const exactly = (json: string): unknown =>
  JSON.parse(
    json.replace(/"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g, (token) => (token.startsWith('"') ? token : `"number ${token}"`)),
  );

/** Dashboards and alerts name metrics, their types and labels. */
function metricDifferences(released: string, today: string): readonly string[] {
  const now = new Set(metricNames(today));
  return metricNames(released).flatMap((name) => (now.has(name) ? [] : [`${name} is gone`]));
}

export const metricNames = (text: string): readonly string[] =>
  [...text.matchAll(/^# TYPE (\S+ \w+)$/gm)].map(([, name = '']) => name);
