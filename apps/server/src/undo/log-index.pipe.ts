import type { PipeTransform } from '@nestjs/common';
import { indexPattern } from '../common/http/read-query';
import { reject } from '../common/problems/rejected';

/** Parses a log index from a path parameter. */
export class LogIndexPipe implements PipeTransform<string, number> {
  transform(value: string): number {
    if (indexPattern.test(value) && Number.isSafeInteger(Number(value))) return Number(value);
    return reject('validation-failed', { errors: [{ parameter: 'index', message: 'must be an integer' }] });
  }
}
