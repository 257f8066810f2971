import type { NestExpressApplication } from '@nestjs/platform-express';
import { DocumentBuilder, type OpenAPIObject, SwaggerModule } from '@nestjs/swagger';
import type { Express, Request } from 'express';
import { stringify } from 'yaml';
import { release } from '../../common/release';
import { featureTags } from './features';
import { shareComponents } from './openapi-components';
import { addExampleBodies, operationsOf } from './openapi-examples';
import { documentForPage, pageOptions, pageStyle } from './openapi-page';
import { adaptSchemasToGenerators } from './openapi-schemas';
import { mergeUnions } from './openapi-unions';

const description = `A configuration service in which every change is validated against a JSON Schema, versioned and audited.

Errors are RFC 9457 problem documents whose \`type\` links to a page that says what to do ([full list](./problems)).
A write that is probably a mistake returns 409 \`risky-change\` with its \`warnings\`, unless \`accept=CODE,CODE\` lists its risks.
To generate a client, use [openapi.json](./openapi.json).`;

const tags: Readonly<Record<string, string>> = {
  ...featureTags,
  Read: 'The read API for services, authenticated with an API key.',
  Audit: 'The hash-chained audit log of every applied command.',
  Operations: 'Health probes, metrics and the problem catalogue.',
};

/** Path parameters mean the same everywhere, so they are described once. */
const pathParameters: Readonly<Record<string, { description: string; example: string | number }>> = {
  apiKey: { description: "A project's API key.", example: 'cfg_0123456789abcdefghijklmnopqrstuvwxyzABCDEFG' },
  apiKeyOrKey: { description: 'A config key if the X-API-Key header is set, otherwise an API key.', example: 'app' },
  changesetId: { description: 'The changeset ID.', example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2' },
  code: { description: "The problem's `code`.", example: 'version-conflict' },
  index: { description: 'The log index of a change.', example: 42 },
  key: { description: 'The config key: letters, digits, dots, dashes and underscores.', example: 'app' },
  name: { description: "The secret's name, in the same format as a config key.", example: 'db-password' },
  nodeId: { description: "The node's NODE_ID.", example: 'node-2' },
  projectId: { description: 'The project ID.', example: 'a63db2fc-a0cd-45d7-83c0-4a13991cab88' },
  requestId: { description: 'The change request ID.', example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2' },
  keyName: { description: 'The name of the API key.', example: 'orders' },
  tokenId: { description: 'The API token ID.', example: 'b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10' },
  commentId: { description: 'The comment ID.', example: '43' },
  teamId: { description: 'The team ID.', example: '3d1c9b52-6a7e-4c1f-8b0d-5e2f7a9c4d33' },
  consumerId: {
    description: 'The ID of the project or environment that the config is shared with.',
    example: '9a4e6d10-2b3c-4e8f-a1d7-6c5b0f8e2a44',
  },
  webhookId: { description: 'The webhook ID.', example: 'b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10' },
  deliveryId: {
    description: 'The delivery ID, as sent in the `webhook-id` header.',
    example: '0d7c7c0f-1a22-4a6c-9d55-7f8a1f0e8a52-3416801935882-b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10',
  },
  schemaId: { description: 'The schema ID.', example: 'd797546d-bd75-40f5-99bc-cff2e3fde7ee' },
  userId: { description: 'The user ID.', example: '45bd13d1-fafc-4307-a6e7-b8841f0b57fd' },
  version: { description: 'The version number, starting at 1.', example: 1 },
};

function describeParameters(document: OpenAPIObject): void {
  for (const { parameters = [] } of operationsOf(document)) {
    for (const parameter of parameters) {
      if (!('in' in parameter) || parameter.in !== 'path') continue;
      const parameterDocs = pathParameters[parameter.name];
      if (parameterDocs)
        Object.assign(parameter, {
          ...parameterDocs,
          ...(Number.isInteger(parameterDocs.example) && { schema: { type: 'integer' } }),
          ...(parameter.description && { description: parameter.description }),
        });
    }
  }
}

/** Generates the document from the code. `openapi/openapi.yaml` is the committed copy. */
export function openApiDocument(app: NestExpressApplication): OpenAPIObject {
  const builder = new DocumentBuilder()
    .setTitle('Config Guardian')
    .setDescription(description)
    .setVersion(release)
    .setLicense('Apache-2.0', 'https://www.apache.org/licenses/LICENSE-2.0')
    .addServer('/')
    .addBearerAuth({
      type: 'http',
      scheme: 'bearer',
      bearerFormat: 'JWT',
      description: 'The accessToken from POST /v1/auth/login, or an API token (cgt_...).',
    })
    .addApiKey(
      { type: 'apiKey', in: 'header', name: 'X-API-Key', description: "A project's API key, for the read API." },
      'apiKey',
    )
    .addBasicAuth(
      { type: 'http', scheme: 'basic', description: "Any user name, and a project's API key as the password." },
      'apiKeyAsPassword',
    );
  // oxlint-disable-next-line typescript/require-array-sort-compare -- Entries sort as "name,description", which orders the tags by name.
  for (const [name, description] of Object.entries(tags).sort()) builder.addTag(name, description);
  const nestDocument = SwaggerModule.createDocument(app, builder.build(), { autoTagControllers: false });
  // Nest shares objects between operations and with the decorators. The steps below need a separate copy of each use.
  const document = JSON.parse(JSON.stringify(nestDocument)) as OpenAPIObject;
  describeParameters(document);
  addExampleBodies(document);
  adaptSchemasToGenerators(document);
  mergeUnions(document);
  shareComponents(document);
  return document;
}

export const openApiYaml = (document: OpenAPIObject): string =>
  stringify(document, { lineWidth: 0, aliasDuplicateObjects: false });

/**
 * Serves Swagger UI at /docs and the document at /openapi.json and /openapi.yaml. The root path redirects browsers to
 * the console and other clients to /docs.
 */
export function serveOpenApi(app: NestExpressApplication): void {
  let document: OpenAPIObject | undefined;
  // The server URL is relative to the document's own URL, so that it keeps a proxy's subpath.
  const getDocument = (): OpenAPIObject => (document ??= { ...openApiDocument(app), servers: [{ url: '.' }] });
  const isForUi = (path: string): boolean => path.endsWith('/swagger-ui-init.js');
  const http = app.getHttpAdapter().getInstance() as Express;
  // Redirect /docs/ to /docs: the page loads its assets from the relative path `./docs/...`, so that it works under a
  // proxy's subpath.
  http.get('/docs', (request, response, next) => (request.path.endsWith('/') ? response.redirect('../docs') : next()));
  SwaggerModule.setup('docs', app, getDocument, {
    jsonDocumentUrl: 'openapi.json',
    yamlDocumentUrl: 'openapi.yaml',
    customSiteTitle: 'Config Guardian API',
    customCss: pageStyle,
    patchDocumentOnRequest: <Incoming, Outgoing>(request: Incoming, _response: Outgoing, fullDocument: OpenAPIObject) =>
      isForUi((request as Request).path) ? documentForPage(fullDocument) : fullDocument,
    swaggerOptions: pageOptions(),
  });
  http.get('/', (request, response) =>
    response.vary('Accept').redirect(request.headers.accept?.includes('text/html') ? './console' : './docs'),
  );
}
