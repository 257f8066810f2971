import { StrictValidationPipe } from '../../common/http/validation/strict-validation.pipe';
import { reject, Rejected } from '../../common/problems/rejected';
import { errorsAt } from './item-errors';

const pipe = new StrictValidationPipe();

/** Rejects the field at this JSON Pointer of the request body. */
export const rejectField = (pointer: string, message: string): never =>
  reject('validation-failed', { errors: [{ pointer, message }] });

/** Validates the nested object at this JSON Pointer of the request body. Routes validate only the top level. */
export function parseField<Dto>(value: unknown, metatype: new () => Dto, pointer: string): Dto {
  try {
    return pipe.transform(value, { type: 'body', metatype }) as Dto;
  } catch (error) {
    throw error instanceof Rejected ? new Rejected(error.code, { errors: errorsAt(pointer, error) }) : error;
  }
}
