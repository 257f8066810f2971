import type { operations } from './api-types';
import { api, type ApiSchemas, dataOf } from './client';
import { Problem } from './problem';
import { retryWrite } from './retry-write';

export type ImportOptions = NonNullable<operations['importConfigs']['parameters']['query']>;

/** Imports a file in the export format. */
export const importConfigs = (
  projectId: string,
  json: string,
  query: ImportOptions = {},
): Promise<ApiSchemas['ImportDto']> =>
  retryWrite((headers, acceptQuery) =>
    dataOf(
      api.POST('/v1/projects/{projectId}/import', {
        params: { path: { projectId }, query: { ...query, ...acceptQuery } },
        headers,
        body: json,
        bodySerializer: () => json,
      }),
    ),
  ).catch((error: unknown) => {
    if (!(error instanceof Problem) || !error.document?.errors) throw error;
    // The JSON is a single line that the console wrote, so its line number does not refer to the user's file.
    const errors = error.document.errors.map((each) => ({
      ...each,
      message: each.message.replace(/ \(line 1\)$/, ''),
    }));
    throw new Problem(error.code, error.message, error.status, { ...error.document, errors });
  });
