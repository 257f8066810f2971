import { Header, applyDecorators } from '@nestjs/common';
import { Problems } from '../../common/http/problem-docs';
import type { ProblemCode } from '../../common/problems/problems';

/** Responses that contain tokens must not be cached (RFC 6749, section 5.1). */
export const NoStore = () => Header('Cache-Control', 'no-store');

/** Documents the problems that every authentication route can return, plus the given ones. */
export const CredentialProblems = (...codes: readonly ProblemCode[]) =>
  applyDecorators(
    Problems(
      'malformed-json',
      'validation-failed',
      'request-timeout',
      'payload-too-large',
      'unsupported-media-type',
      'value-not-representable',
      'rate-limited',
      'internal-error',
      'no-leader',
      'not-ready',
      'overloaded',
      'timeout',
      'outcome-unknown',
      ...codes,
    ),
  );
