import type { Action, Outcome } from '../checker/operation';
import { codeOf, type NodeResponse } from './request';

/**
 * Converts an API response to an outcome for the checker. Returns undefined if the API does not specify this response.
 */
export function outcomeOf(response: NodeResponse, action: Action): Outcome | undefined {
  const { status, body } = response;
  if (status < 300) return successOf(response, action);
  if (status === 404 && codeOf(response) === 'config-not-found') return { type: 'missing' };
  if (status === 409 && codeOf(response) === 'key-taken') return { type: 'taken' };
  if (status === 409 && codeOf(response) === 'version-conflict')
    return {
      type: 'conflict',
      currentVersion: typeof body['currentVersion'] === 'number' ? body['currentVersion'] : null,
    };
  return undefined;
}

function successOf({ body }: NodeResponse, action: Action): Outcome | undefined {
  if (action.type === 'delete') return { type: 'done', version: null };
  const { version } = body;
  const value = JSON.stringify(body['content']);
  if (typeof version !== 'number') return undefined;
  if (action.type === 'read') return { type: 'found', version, value };
  // Different content in the response means that a rollback restored the wrong version.
  return value === action.value ? { type: 'done', version } : undefined;
}
