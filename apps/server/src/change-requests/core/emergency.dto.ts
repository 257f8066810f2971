import { applyDecorators } from '@nestjs/common';
import { ApiPropertyOptional } from '@nestjs/swagger';
import { IsOptional, IsString, Matches, MaxLength } from 'class-validator';
import { randomUUID } from 'node:crypto';
import type { StateView } from '../../consensus/state/state';
import { protectionOf } from '../../projects/protection.rules';
import type { EmergencyFields } from './enforce-protection.rules';

/** Decorates the `emergency` field of a request body or query. */
export const EmergencyProperty = () =>
  applyDecorators(
    ApiPropertyOptional({
      maxLength: 500,
      example: 'Checkout is down.',
      description:
        'The reason for bypassing approval in a protected project. The change stays flagged for all project ' +
        'members until another user acknowledges it.',
    }),
    IsOptional(),
    IsString(),
    Matches(/\S/, { message: 'must not be blank' }),
    MaxLength(500),
  );

/** Returns the emergency fields for a single-config command, or an empty object if the project is not protected. */
export const toEmergencyFields = (
  state: StateView,
  projectId: string,
  { emergency: reason }: { readonly emergency?: string },
): EmergencyFields => (reason && protectionOf(state, projectId) ? { emergency: { id: randomUUID(), reason } } : {});
