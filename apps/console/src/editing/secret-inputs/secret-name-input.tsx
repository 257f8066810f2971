import { TextInput } from '@mantine/core';

const secretNamePattern = /^[A-Za-z0-9][A-Za-z0-9._-]*$/;

/** Returns an error message, or undefined if the name is valid. */
export const validateSecretName = (name: string): string | undefined =>
  name === ''
    ? 'Enter a name'
    : secretNamePattern.test(name)
      ? undefined
      : 'Use only letters, digits, dots, dashes and underscores';

/** Suggests an unused name from the last two field names of a path, e.g. `db-password`. */
export function suggestSecretName(path: readonly (string | number)[], existingNames: readonly string[]): string {
  const words = path.filter((segment) => typeof segment === 'string').slice(-2);
  const name =
    words
      .join('-')
      .replaceAll(/[^A-Za-z0-9._-]+/g, '-')
      .replace(/^[^A-Za-z0-9]+/, '')
      .slice(0, 200) || 'secret';
  if (!existingNames.includes(name)) return name;
  for (let count = 2; ; count++) if (!existingNames.includes(`${name}-${count}`)) return `${name}-${count}`;
}

interface SecretNameInputProps {
  readonly name: string;
  readonly onChange: (name: string) => void;
  readonly autoFocus?: boolean;
}

export const SecretNameInput = ({ name, onChange, autoFocus = false }: SecretNameInputProps) => (
  <TextInput
    label="Name"
    description="Configs reference the secret by this name. Each environment has its own value."
    required
    maxLength={255}
    data-autofocus={autoFocus || undefined}
    autoComplete="off"
    error={name !== '' && validateSecretName(name)}
    value={name}
    onChange={(event) => onChange(event.currentTarget.value)}
  />
);
