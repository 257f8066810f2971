import { ApiPropertyOptional } from '@nestjs/swagger';

export const ConsumerProperty = (): PropertyDecorator =>
  ApiPropertyOptional({
    example: 'checkout/production',
    description: 'The name of the project in `projectId`. Set only if the app reads a linked copy of a shared config.',
  });

/** Tells the apps of a shared config's consumers from those of its owner. */
export class AppLocationDto {
  @ApiPropertyOptional({
    example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90',
    description: 'The project or environment that the app reads. If omitted, it is the one that you asked about.',
  })
  readonly projectId?: string;

  @ConsumerProperty()
  readonly consumer?: string;
}
