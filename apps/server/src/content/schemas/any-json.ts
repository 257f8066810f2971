import { applyDecorators } from '@nestjs/common';
import { ApiProperty } from '@nestjs/swagger';
import { IsDefined, ValidateIf } from 'class-validator';

interface AnyJsonOptions {
  readonly description: string;
  readonly example: unknown;
  readonly required?: boolean;
  /** The query parameter that can omit this field. If unset, the field is always present. */
  readonly omittedBy?: string;
}

/** Documents a field that holds any JSON value, including null. */
export const AnyJson = ({ omittedBy, required = omittedBy === undefined, ...options }: AnyJsonOptions) =>
  ApiProperty({
    ...options,
    required,
    ...(omittedBy !== undefined && { 'x-left-out-by': omittedBy }),
    anyOf: [
      { type: 'object', additionalProperties: true, nullable: true },
      { type: 'array', items: {} },
      { type: 'string' },
      { type: 'number' },
      { type: 'boolean' },
    ],
  });

/** Like `AnyJson`, for a request field. Null is valid; only a missing field is rejected. */
export const AnyJsonInput = (options: { description: string; example: unknown }) =>
  applyDecorators(
    AnyJson(options),
    ValidateIf((_dto, value) => value === undefined),
    IsDefined(),
  );
