import { applyDecorators } from '@nestjs/common';
import { IsString, Matches, MaxLength } from 'class-validator';

/** Matches any character except whitespace and control or format characters such as U+200B. */
export const visibleCharacter = /[^\s\p{Cc}\p{Cf}]/u;

/** The schema of a name in the OpenAPI document. */
export const nameSchema = { minLength: 1, maxLength: 200, pattern: '\\S' } as const;

/** A name of at most 200 characters, at least one of them visible. */
export const IsName = () =>
  applyDecorators(IsString(), Matches(visibleCharacter, { message: 'must not be blank' }), MaxLength(200));
