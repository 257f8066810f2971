import type { InputError } from '../../api/api-error';

export const isTypeError = ({ types }: InputError): boolean => types !== undefined;

export const inferredTypeHint = (schemaName: string): string =>
  'A schema that cg import proposed or --infer-schema created has the types of the first values. To allow another ' +
  `type, list both in the schema ${schemaName}, such as "type": ["number", "string"], with cg schema change.`;
