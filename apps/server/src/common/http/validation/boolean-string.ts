import { applyDecorators } from '@nestjs/common';
import { ApiPropertyOptional } from '@nestjs/swagger';
import { IsIn, IsOptional } from 'class-validator';

export type BooleanString = 'true' | 'false';

/** An optional query parameter that is the string `true` or `false`. */
export const BooleanStringProperty = (fallback: BooleanString, description: string) =>
  applyDecorators(
    ApiPropertyOptional({ enum: ['true', 'false'], default: fallback, description }),
    IsOptional(),
    IsIn(['true', 'false']),
  );
