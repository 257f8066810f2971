import type { OpenAPIObject } from '@nestjs/swagger';
import { exampleNodeUrl } from '../../delivery/read/watch/watch.docs';
import { inlineComponents } from './openapi-components';
import { operationsOf } from './openapi-examples';
import { addPageSections, operationOrder, tagOrder } from './openapi-page-layout';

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

/** Puts the node's real URL into the commands on the page. Only the browser knows a proxy's host and subpath. */
const updateSpec = browserFunction(
  'update',
  `
  const nodeUrl = new URL('.', location.origin + location.pathname).href.slice(0, -1);
  return (text) => update(text.replaceAll('${exampleNodeUrl}', () => nodeUrl));`,
);

/** Removes the Execute button from event streams, because Swagger UI shows nothing until a response has ended. */
const allowTryItOutFor = browserFunction(
  '',
  `return (state, path, method) => !state.hasIn(['json', 'paths', path, method, 'responses', '200', 'content', 'text/event-stream']);`,
);

/**
 * Indents a JSON response without parsing it. Swagger UI would parse it and round large numbers, which a user then
 * copies into an update.
 */
const responseBody = browserFunction(
  'Original, { React, getComponent }',
  String.raw`
  const indent = (text) => {
    let depth = 0;
    const newLine = (change) => '\n' + '  '.repeat(Math.max(0, (depth += change)));
    return text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, (token) => {
      if (token === '{' || token === '[') return token + newLine(1);
      if (token === '}' || token === ']') return newLine(-1) + token;
      if (token === ',') return token + newLine(0);
      return token === ':' ? ': ' : token.trim();
    });
  };
  return (props) => {
    const { content, contentType = '', headers = {} } = props;
    const isShownAsJson = typeof content === 'string' && /json/.test(contentType) && !headers['content-disposition'];
    if (!isShownAsJson) return React.createElement(Original, props);
    const options = { language: 'json', canCopy: true, downloadable: true, fileName: 'response.json' };
    const code = React.createElement(getComponent('HighlightCode', true), options, indent(content));
    return React.createElement('div', null, React.createElement('h5', null, 'Response body'), code);
  };`,
);

/** Sorts by position in `order`, with unlisted entries last. `nameExpression` gives the name of `entry`. */
const sorter = (order: readonly string[], nameExpression: string): unknown =>
  browserFunction(
    'a, b',
    `
  const order = ${JSON.stringify(order)};
  const rank = (entry) => order.indexOf(${nameExpression}) + 1 || order.length + 1;
  return rank(a) - rank(b);`,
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
  .swagger-ui textarea.body-param__text { field-sizing: content; min-height: 6rem; max-height: 30rem }
  .swagger-ui .example__section-header { display: none }
  .swagger-ui .example, .swagger-ui .example__section { margin-block: 0 }
  .swagger-ui .header-col { padding-inline-end: 1em !important }
  .swagger-ui .info { margin-block: 24px 0 }
  .swagger-ui .info li { margin-block: 6px }
  .swagger-ui .responses-inner .highlight-code > * { max-height: 13rem }
`;

/** Swagger UI options. Tags are reordered here, because linters require the document to list them alphabetically. */
export function pageOptions(): Readonly<Record<string, unknown>> {
  return {
    displayRequestDuration: true,
    tryItOutEnabled: true,
    docExpansion: 'list',
    defaultModelsExpandDepth: 0,
    filter: true,
    plugins: [
      {
        fn: { opsFilter: findOperations },
        wrapComponents: { responseBody },
        statePlugins: { spec: { wrapActions: { updateSpec }, wrapSelectors: { allowTryItOutFor } } },
      },
    ],
    onComplete,
    tagsSorter: sorter(tagOrder, 'entry'),
    operationsSorter: sorter(operationOrder, "entry.getIn(['operation', 'operationId'])"),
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
  showEventSchemas(copy);
  showFileExamples(copy);
  addPageSections(copy);
  return copy;
}

/** Swagger UI ignores `x-events`, so the page shows each event as a field of the response's schema. */
function showEventSchemas(document: OpenAPIObject): void {
  for (const { responses } of operationsOf(document)) {
    const response = responses['200'];
    const stream = response && 'content' in response ? response.content?.['text/event-stream'] : undefined;
    if (!stream || !('x-events' in stream)) continue;
    const properties = stream['x-events'] as Record<string, object>;
    stream.schema = { type: 'object', description: 'The `data` of each type of event.', properties };
  }
}

/** A file picker cannot show an example, so YAML gets a text box and comes first. JSON keeps its file picker. */
function showFileExamples(document: OpenAPIObject): void {
  for (const { requestBody } of operationsOf(document)) {
    if (!requestBody || !('content' in requestBody)) continue;
    const { 'application/yaml': yaml, ...others } = requestBody.content;
    if (yaml) requestBody.content = { 'application/yaml': { ...yaml, schema: { type: 'string' } }, ...others };
  }
}
