import { type ProblemCode, problemCodes, problems } from './problems';

export interface ProblemType {
  /** The URI reference of the problem's page, used as `type` in problem documents. */
  readonly type: string;
  readonly code: ProblemCode;
  readonly status: number;
  readonly title: string;
  readonly explanation: string;
}

export const problemType = (code: ProblemCode): ProblemType => ({ type: `/problems/${code}`, code, ...problems[code] });

export const isProblemCode = (code: string): code is ProblemCode => Object.hasOwn(problems, code);

const entities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
const escapeHtml = (text: string): string => text.replace(/[&<>"]/g, (character) => entities[character] ?? character);

const style =
  'body{font:16px/1.5 system-ui,sans-serif;max-width:44rem;margin:3rem auto;padding:0 1rem;color:#1c1c1c;background:#fff}' +
  'code{background:#f1f1f1;padding:.1em .3em;border-radius:3px}dt{margin-top:1rem}dd{margin:0}a{color:#0b57a4}';

const page = (title: string, body: string): string =>
  `<!doctype html>\n<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">` +
  `<title>${escapeHtml(title)}</title><style>${style}</style></head><body>\n${body}\n</body></html>\n`;

/** Links are relative, because a proxy may serve the node under a prefix that the node does not know. */
const relativeRootOf = (requestPath: string): string => '../'.repeat(requestPath.split('/').length - 2);

export function problemPage(code: ProblemCode, requestPath: string): string {
  const root = relativeRootOf(requestPath);
  const { status, title, explanation } = problems[code];
  const extraStatus = code === 'version-conflict' ? ' or 412' : '';
  return page(
    title,
    `<h1>${escapeHtml(title)}</h1>\n<p><code>${code}</code>, HTTP status ${status}${extraStatus}</p>\n<p>${escapeHtml(explanation)}</p>\n` +
      `<p><a href="${root}problems">All problems</a> · <a href="${root}docs">API documentation</a></p>`,
  );
}

export function cataloguePage(requestPath: string): string {
  const root = relativeRootOf(requestPath);
  const entries = problemCodes.map((code) => {
    const { status, title, explanation } = problems[code];
    return `<dt><a href="${root}problems/${code}"><code>${code}</code></a> (${status}) ${escapeHtml(title)}</dt>\n<dd>${escapeHtml(explanation)}</dd>`;
  });
  return page(
    'Problems',
    `<h1>Problems</h1>\n<p>The errors that this API can return.</p>\n<dl>\n${entries.join('\n')}\n</dl>`,
  );
}
