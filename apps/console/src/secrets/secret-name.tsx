import { TextInput } from '@mantine/core';

const pattern = /^[A-Za-z0-9][A-Za-z0-9._-]*$/;

/** Returns an error message, or undefined if the name is valid. */
export const validateSecretName = (name: string): string | undefined =>
  name === ''
    ? 'Enter a name'
    : pattern.test(name)
      ? undefined
      : 'Use only letters, digits, dots, dashes and underscores';

/** Suggests an unused name from the last two field names of a path, e.g. `db-password`. */
export function suggestSecretName(path: readonly (string | number)[], taken: readonly string[]): string {
  const words = path.filter((part) => typeof part === 'string').slice(-2);
  const name =
    words
      .join('-')
      .replaceAll(/[^A-Za-z0-9._-]+/g, '-')
      .replace(/^[^A-Za-z0-9]+/, '')
      .slice(0, 200) || 'secret';
  if (!taken.includes(name)) return name;
  for (let count = 2; ; count++) if (!taken.includes(`${name}-${count}`)) return `${name}-${count}`;
}

interface SecretNameProps {
  readonly name: string;
  readonly onChange: (name: string) => void;
  readonly autoFocus?: boolean;
}

export const SecretName = ({ name, onChange, autoFocus = false }: SecretNameProps) => (
  <TextInput
    label="Name"
    description="Configs reference the secret by this name. Each environment has its own value."
    required
    withAsterisk={false}
    maxLength={255}
    data-autofocus={autoFocus || undefined}
    autoComplete="off"
    error={name !== '' && validateSecretName(name)}
    value={name}
    onChange={(event) => onChange(event.currentTarget.value)}
  />
);
