import { JsonText } from '../json/json-text';
import { findSecretPointers, withSecretPlaceholders } from '../json/secret-references';
import { api, type ApiSchemas, dataOf } from './client';

export type ContentError = ApiSchemas['ContentErrorDto'];
/** Validates JSON text on the node and returns the validation errors. */
export type ContentCheck = (text: string, signal: AbortSignal) => Promise<readonly ContentError[]>;

/** Makes error pointers relative to the content instead of the request body, as the form and editor expect. */
const toContentErrors = ({ errors }: ApiSchemas['VerdictDto']): readonly ContentError[] =>
  errors.map((error) => ({ ...error, pointer: error.pointer.replace(/^\/content/, '') }));

export const checkConfig =
  (projectId: string, key: string): ContentCheck =>
  async (text, signal) => {
    const options = { params: { path: { projectId, key } }, body: { content: new JsonText(text) }, signal };
    return toContentErrors(await dataOf(api.POST('/v1/projects/{projectId}/configs/{key}/validate', options)));
  };

/**
 * A schema has no project, so secret references and templates cannot be resolved. They are replaced with placeholder
 * strings, and errors at those paths are ignored.
 */
export const checkAgainstSchema =
  (schemaId: string, isPlainData = false): ContentCheck =>
  async (text, signal) => {
    const secretPointers = findSecretPointers(text, isPlainData);
    const options = {
      params: { path: { schemaId } },
      body: { content: new JsonText(withSecretPlaceholders(text, isPlainData)) },
      signal,
    };
    const errors = toContentErrors(await dataOf(api.POST('/v1/schemas/{schemaId}/validate', options)));
    return errors.filter(({ pointer }) => !secretPointers.has(pointer));
  };
