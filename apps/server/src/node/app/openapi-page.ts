import type { OpenAPIObject } from '@nestjs/swagger';
import { inlineComponents } from './openapi-components';
import { operationsOf } from './openapi-examples';

/** Builds a function that runs in the browser. It is sent as source text, so it cannot use anything from this file. */
// oxlint-disable-next-line typescript/no-implied-eval -- The source is constant and runs only in the browser.
const browserFunction = (parameters: string, body: string): unknown => new Function(parameters, body);

/** Filters operations by path, name and summary. Swagger UI's own filter matches only tags. */
const findOperations = browserFunction(
  'groups, phrase',
  `
  const words = phrase.toLowerCase().split(/\\s+/);
  const textOf = (group, operation) =>
    [group, operation.get('method'), operation.get('path'), operation.getIn(['operation', 'operationId']), operation.getIn(['operation', 'summary'])]
      .join(' ').toLowerCase();
  return groups
    .map((group, name) =>
      group.update('operations', (all) => all.filter((operation) => words.every((word) => textOf(name, operation).includes(word)))))
    .filter((group) => group.get('operations').size > 0);`,
);

/**
 * Keeps the access token across reloads until the tab is closed. API keys are never stored, because they are
 * long-lived.
 */
const onComplete = browserFunction(
  '',
  `
  const saved = sessionStorage.getItem('bearer');
  if (saved) window.ui.authActions.authorize({ bearer: JSON.parse(saved) });
  window.ui.getStore().subscribe(() => {
    const bearer = window.ui.authSelectors.authorized()?.get('bearer');
    if (bearer) sessionStorage.setItem('bearer', JSON.stringify(bearer));
    else sessionStorage.removeItem('bearer');
  });`,
);

/**
 * Hides the server menu (there is only one), the links column (there are none) and single-option menus. Replaces the
 * filter's "by tag" placeholder, because our filter matches more. The rest makes an operation fit on two screens.
 */
export const pageStyle = `
  .swagger-ui :is(.topbar, .servers-title, .servers, .response-col_links) { display: none }
  .swagger-ui .operation-filter-input::placeholder { color: transparent }
  .swagger-ui .filter::before { content: 'Filter operations by path or name' }
  .swagger-ui .response-controls:has(option:only-child) { display: none }
  .swagger-ui :is(.headers-wrapper thead, .parameter__deprecated:empty) { display: none }
  .swagger-ui :is(.parameter__type, .parameter__in) { display: inline-block; margin-inline-end: .5em; padding-block: 0 }
  .swagger-ui :is(.parameters, .response) > td:is(td, :first-of-type) { padding-block: 2px }
  .swagger-ui :is(.parameters, .response) .renderedMarkdown p { margin-block: 0 }
  .swagger-ui .parameters input { margin-block: 2px }
  .swagger-ui .headers-wrapper tbody td:is(td, :first-of-type) { padding-block: 0 }
  .swagger-ui :is(.responses-inner, .execute-wrapper, .table-container) { padding-block: 8px }
  .swagger-ui .opblock-description-wrapper { padding-block: 8px }
  .swagger-ui textarea.body-param__text { field-sizing: content; min-height: 6rem; max-height: 15rem }
  .swagger-ui .responses-inner .highlight-code > * { max-height: 13rem }
`;

/** The tags that newcomers need first, in order. The rest follow alphabetically. */
const firstTags = [
  'Authentication',
  'Users',
  'Projects',
  'Roles',
  'Schemas',
  'Configs',
  'Changesets',
  'Environments',
  'Read',
  'Cluster',
  'Audit',
];

/** Swagger UI options. Tags are reordered here, because linters require the document to list them alphabetically. */
export function pageOptions(): Readonly<Record<string, unknown>> {
  return {
    displayRequestDuration: true,
    tryItOutEnabled: true,
    docExpansion: 'list',
    defaultModelsExpandDepth: 0,
    filter: true,
    plugins: [{ fn: { opsFilter: findOperations } }],
    onComplete,
    tagsSorter: browserFunction(
      'a, b',
      `
  const rank = (tag) => (${JSON.stringify(firstTags)}.indexOf(tag) + 1 || Infinity);
  return rank(a) === rank(b) ? a.localeCompare(b) : rank(a) - rank(b);`,
    ),
  };
}

/**
 * Adapts the document for Swagger UI. It removes parameter examples, because the UI pre-fills them: every list would
 * be filtered, and every write would fail on the example If-Match. It also removes the body and headers of error
 * responses, because the UI would render them for each of an operation's dozen near-identical errors.
 */
export function documentForPage(document: OpenAPIObject): OpenAPIObject {
  const copy = inlineComponents(document);
  for (const { parameters = [], responses } of operationsOf(copy)) {
    for (const parameter of parameters) {
      if (!('in' in parameter)) continue;
      delete parameter.example;
      if (parameter.schema && 'example' in parameter.schema) delete parameter.schema.example;
    }
    for (const response of Object.values(responses)) {
      if (!response || !('content' in response) || !response.content?.['application/problem+json']) continue;
      delete response.content;
      delete response.headers;
    }
  }
  return copy;
}
