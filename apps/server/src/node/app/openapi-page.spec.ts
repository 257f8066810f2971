import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OpenAPIObject } from '@nestjs/swagger';
import { parse } from 'yaml';
import { inlineComponents } from './openapi-components';
import { operationsOf } from './openapi-examples';
import { documentForPage } from './openapi-page';
import { operationOrder, tagOrder } from './openapi-page-layout';

const text = readFileSync(join(__dirname, '../../../../../openapi/openapi.yaml'), 'utf8');
const document = inlineComponents(parse(text) as OpenAPIObject);

/** Lists the error responses that Swagger UI would render with an example each. */
const errorExamples = (api: OpenAPIObject): readonly string[] =>
  operationsOf(api).flatMap(({ operationId, responses }) =>
    Object.entries(responses).flatMap(([status, response]) =>
      JSON.stringify(response).includes('application/problem+json') ? `${operationId} ${status}` : [],
    ),
  );
const parameterExamples = (api: OpenAPIObject): readonly string[] =>
  operationsOf(api).flatMap(({ operationId, parameters = [] }) =>
    parameters.flatMap((parameter) =>
      /"example":/.test(JSON.stringify(parameter)) && 'name' in parameter ? `${operationId} ${parameter.name}` : [],
    ),
  );

describe('the document served to /docs', () => {
  it('has no error examples, which would make each operation several screens tall', () => {
    expect(errorExamples(document).length).toBeGreaterThan(operationsOf(document).length);
    expect(errorExamples(documentForPage(document))).toEqual([]);
  });

  it('has no parameter examples, which Swagger UI would send as values', () => {
    expect(parameterExamples(document).length).toBeGreaterThan(0);
    expect(parameterExamples(documentForPage(document))).toEqual([]);
  });

  it('gives every tag a position, and orders only operations that exist', () => {
    const operations = operationsOf(documentForPage(document));
    expect(new Set(operations.flatMap(({ tags }) => tags))).toEqual(new Set(tagOrder));
    expect(operationOrder.filter((id) => !operations.some(({ operationId }) => operationId === id))).toEqual([]);
  });

  it('moves activity to its own tag without renaming the classes of generated clients', () => {
    expect(documentForPage(document).paths['/v1/activity']?.get?.tags).toEqual(['Activity']);
    expect(document.paths['/v1/activity']?.get?.tags).toEqual(['Changesets']);
  });

  it('contains no placeholder domain', () => {
    expect(text).not.toContain('config-guardian.example');
  });
});
