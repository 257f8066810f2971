import { applyDecorators } from '@nestjs/common';
import { ApiPropertyOptional } from '@nestjs/swagger';
import { IsIn, IsOptional } from 'class-validator';

export type TrueOrFalse = 'true' | 'false';

/** An optional query parameter that is the string `true` or `false`. */
export const TakesTrueOrFalse = (fallback: TrueOrFalse, description: string) =>
  applyDecorators(
    ApiPropertyOptional({ enum: ['true', 'false'], default: fallback, description }),
    IsOptional(),
    IsIn(['true', 'false']),
  );
