import type { ArgumentMetadata, PipeTransform } from '@nestjs/common';
import { reject } from '../../common/problems/rejected';

/** Parses a version from a path parameter, within the range of a PostgreSQL integer. */
export class VersionPipe implements PipeTransform<string, number> {
  transform(value: string, { data }: ArgumentMetadata): number {
    if (/^[1-9]\d{0,9}$/.test(value) && Number(value) <= 2_147_483_647) return Number(value);
    return reject('validation-failed', {
      errors: [{ parameter: data ?? 'path', message: 'must be a positive integer' }],
    });
  }
}
