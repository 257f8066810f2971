import { findNewCiphers, parseStored } from '@config-guardian/values';
import { Alert } from '@mantine/core';
import type { ApiSchemas } from '../../api/client';
import type { Change } from '../../json/json-changes';
import { findReplacedPlaintext, findReplacedSecrets } from '../../json/secret-references';
import { formatPointer } from '../../json/pointer-labels';
import { toChanges } from '../../ui/change-list';
import { Icon } from '../../ui/icons';
import { UserText } from '../../ui/user-text';

interface ChangedConfig {
  readonly key: string;
  readonly changes: readonly Change[];
}

export const toChangedConfig = ({ key, changes }: ApiSchemas['DryRunItemDto']): ChangedConfig => ({
  key,
  changes: toChanges(changes),
});

const maxListed = 10;

function listFields(configs: readonly ChangedConfig[], find: typeof findReplacedSecrets): string {
  const names = new Set(
    configs.flatMap(({ key, changes }) =>
      find(changes).map((pointer) => (pointer === '' ? key : `${key} › ${formatPointer(pointer)}`)),
    ),
  );
  const listed = [...names].slice(0, maxListed).join(', ');
  return names.size > maxListed ? `${listed} and ${names.size - maxListed} more` : listed;
}

const findCiphers = (changes: readonly Change[]): readonly string[] =>
  changes.flatMap(({ pointer, before = 'null', after }) =>
    after?.includes('{cipher}') ? findNewCiphers(parseStored(after), parseStored(before), pointer) : [],
  );

/** Warns about plain text in place of a secret, a secret in place of plain text, and new `{cipher}` values. */
export function PlaintextWarning({ configs }: { configs: readonly ChangedConfig[] }) {
  const replacedSecrets = listFields(configs, findReplacedSecrets);
  const replacedPlaintext = listFields(configs, findReplacedPlaintext);
  const ciphers = listFields(configs, findCiphers);
  return (
    <>
      {ciphers && (
        <Alert color="orange" icon={<Icon name="alert" />} title="{cipher} values are not decrypted">
          Services get <UserText>{ciphers}</UserText> still encrypted. Use a secret instead.
        </Alert>
      )}
      {replacedSecrets && (
        <Alert color="orange" icon={<Icon name="alert" />} title="This replaces a secret with plain text">
          All project members can read the new value of <UserText>{replacedSecrets}</UserText>, and the history keeps
          it. Rotating the secret will not update it.
        </Alert>
      )}
      {replacedPlaintext && (
        <Alert color="orange" icon={<Icon name="alert" />} title="The old value remains in the history">
          Anyone with access can still read the old value of <UserText>{replacedPlaintext}</UserText>. Change that
          password or key at its source, then rotate the secret.
        </Alert>
      )}
    </>
  );
}
