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

/**
 * The document gives this schema no type, because clients generated from a union of all types convert values between
 * them. Go clients keep the JSON text, since `any` would round large integers.
 */
const anyJsonSchema = {
  type: Object,
  'x-any-json': true,
  // openapi-generator needs this to accept null. Ajv rejects the standard `nullable` without a type.
  'x-nullable': true,
  'x-go-type': 'json.RawMessage',
  'x-go-type-skip-optional-pointer': true,
};

/** Documents a field that holds any JSON value, including null. */
export const AnyJson = ({ omittedBy, required = omittedBy === undefined, ...options }: AnyJsonOptions) =>
  ApiProperty({
    ...options,
    required,
    ...(omittedBy !== undefined && { 'x-left-out-by': omittedBy }),
    ...anyJsonSchema,
  });

/** Like `AnyJson`, for a request field. Null is valid; only a missing field is rejected. */
export const AnyJsonInput = (options: { description: string; example: unknown }) =>
  applyDecorators(
    AnyJson(options),
    ValidateIf((_dto, value) => value === undefined),
    IsDefined(),
  );
