import { applyDecorators, Body, type PipeTransform, type Type } from '@nestjs/common';
import { ApiBody } from '@nestjs/swagger';
import { StrictValidationPipe } from './strict-validation.pipe';

/** Allows a body whose fields are all optional to be omitted. The parameter's type must be an interface or `object`. */
export const OptionalBody = (dto: Type<object>) => Body(new OptionalBodyPipe(dto));

/** Documents the optional body, because Swagger cannot infer it from a parameter that has no class. */
export const ApiOptionalBody = (dto: Type<object>) => applyDecorators(ApiBody({ type: dto, required: false }));

class OptionalBodyPipe implements PipeTransform {
  readonly #validationPipe = new StrictValidationPipe();

  constructor(private readonly dto: Type<object>) {}

  transform(value: unknown): unknown {
    return this.#validationPipe.transform(value ?? {}, { type: 'body', metatype: this.dto });
  }
}
