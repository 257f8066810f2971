import { hasCode } from './problem';

const maxRounds = 5;

const rejectsIsRollback = (error: unknown): boolean =>
  hasCode(error, 'validation-failed') &&
  (error.document?.errors ?? []).some(({ pointer }) => pointer === '/isRollback');

/**
 * Sends a body that may have `isRollback`. During a rolling upgrade, a node of 0.9.0 rejects that field, and does not
 * need it, so the body is sent again without it. An upgraded node may refuse that one as risky, which starts a new round.
 */
export async function sendRollback<Body extends { readonly isRollback?: boolean }, Result>(
  body: Body,
  send: (body: Body) => Promise<Result>,
): Promise<Result> {
  for (let round = 1; ; round++) {
    try {
      return await send(body);
    } catch (error) {
      if (!rejectsIsRollback(error)) throw error;
    }
    try {
      return await send({ ...body, isRollback: undefined });
    } catch (error) {
      if (!hasCode(error, 'risky-change') || round === maxRounds) throw error;
    }
  }
}
