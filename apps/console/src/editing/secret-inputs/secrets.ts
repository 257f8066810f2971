import { api, type ApiSchemas, dataOf } from '../../api/client';
import { hasCode, Problem } from '../../api/problem';
import { queryClient, allPagesQuery } from '../../api/queries';
import { reportPublished } from '../publishing/pending-restarts';
import { useChange } from '../../ui/use-change';

/** A secret's metadata. The console never receives its value. */
export type Secret = ApiSchemas['SecretDto'];

export const secretsQuery = (projectId: string) =>
  allPagesQuery(['project', projectId, 'secrets'], (cursor, signal) => {
    const params = { path: { projectId }, query: { limit: 200, cursor } };
    return dataOf(api.GET('/v1/projects/{projectId}/secrets', { params, signal }));
  });

interface SecretInput {
  readonly name: string;
  readonly value: string;
  /** The version being replaced, or 0 for a new secret. */
  readonly expectedVersion: number;
  readonly keepPrevious?: boolean;
  readonly emergency?: string;
}

/** Updates the cache immediately. Otherwise a form that references the secret would report it as missing. */
function cacheSecret(secret: Secret): void {
  queryClient.setQueryData(secretsQuery(secret.projectId).queryKey, (cached = []) =>
    [...cached.filter(({ name }) => name !== secret.name), secret].toSorted((a, b) => (a.name < b.name ? -1 : 1)),
  );
}

export const usePutSecret = (projectId: string, onSaved: (secret: Secret) => void) =>
  useChange(
    ({ name, ...body }: SecretInput, header, query) => {
      const params = { path: { projectId, name }, header, query };
      return dataOf(api.PUT('/v1/projects/{projectId}/secrets/{name}', { params, body })).catch((error: unknown) => {
        if (!hasCode(error, 'version-conflict') || body.expectedVersion > 0) throw error;
        throw new Problem(error.code, `The secret ${name} already exists. Rotate it instead, or choose another name.`);
      });
    },
    {
      showsErrorsInline: true,
      onDone: (secret) => {
        cacheSecret(secret);
        onSaved(secret);
      },
    },
  );

export const useUndoSecret = ({ projectId, name, version: expectedVersion }: ApiSchemas['RotatedSecretDto']) =>
  useChange(
    ({ emergency }: Pick<SecretInput, 'emergency'>, header) => {
      const params = { path: { projectId, name }, header };
      return dataOf(
        api.POST('/v1/projects/{projectId}/secrets/{name}/undo', { params, body: { expectedVersion, emergency } }),
      );
    },
    {
      showsErrorsInline: true,
      onDone: ({ usedBy }) =>
        reportPublished(
          `Restored the previous value of ${name}.`,
          usedBy.map((key) => ({ projectId, key })),
        ),
    },
  );

export const useDeleteSecret = ({ projectId, name, version: expectedVersion }: Secret) =>
  useChange(
    (_input: undefined, header) => {
      const params = { path: { projectId, name }, query: { expectedVersion }, header };
      return dataOf(api.DELETE('/v1/projects/{projectId}/secrets/{name}', { params }));
    },
    { successMessage: () => `Deleted secret ${name}.`, showsErrorsInline: true },
  );
