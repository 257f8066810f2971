import { LoggerModule, Logger } from 'nestjs-pino';
import type { LogLevel } from './settings/settings';
import { createLogDestination } from './log-destination';
import { tracing } from './tracing';
import { type DynamicModule, Injectable } from '@nestjs/common';

const identity = (value: unknown): unknown => value;

/** Error fields that echo the data that was sent, such as contents, password hashes and email addresses. */
const sensitiveErrorFields = ['command.args', 'parameters', 'driverError', 'detail', 'where'];

/**
 * A safety net: no code logs secrets under these names, but they are redacted anyway. Names are matched only at the top
 * level and in `err`, so other lines pay nothing for the check.
 */
export const redactedPaths: readonly string[] = [
  'password',
  'currentPassword',
  'passwordHash',
  'apiKey',
  'accessToken',
  'refreshToken',
  'secret',
  'authorization',
  'cookie',
  'headers',
  'body',
  'content',
  ...sensitiveErrorFields.flatMap((name) => [`err.${name}`, `err.aggregateErrors[*].${name}`]),
];

/**
 * Logs JSON lines, pretty-printed on a terminal. Bodies, tokens and keys are never logged. Requests are logged by
 * `accessLog`.
 */
export function loggerModule(level: LogLevel, isTraced = false): DynamicModule {
  return LoggerModule.forRoot({
    forRoutes: [],
    pinoHttp: {
      level,
      redact: { paths: [...redactedPaths], censor: '***' },
      // Return a copy, because pino merges the line's fields into the mixin object.
      ...(isTraced && { mixin: () => ({ ...tracing()?.active() }) }),
      ...(process.stdout.isTTY
        ? { transport: { target: 'pino-pretty', options: { singleLine: true, ignore: 'pid,hostname' } } }
        : { stream: createLogDestination() }),
      wrapSerializers: false,
      serializers: { req: identity, res: identity },
    },
  });
}

/** Nest's messages about each module and route are demoted to debug level. */
const nestContexts = new Set(['NestFactory', 'InstanceLoader', 'RoutesResolver', 'RouterExplorer', 'NestApplication']);

@Injectable()
export class QuietLogger extends Logger {
  override log(message: unknown, ...details: unknown[]): void {
    const context = details.at(-1);
    if (typeof context === 'string' && nestContexts.has(context)) this.debug(message, ...(details as [string]));
    else super.log(message, ...(details as [string]));
  }
}
