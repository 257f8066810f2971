import { Checkbox } from '@mantine/core';
import { useInfiniteQuery } from '@tanstack/react-query';
import { apiTokensQuery } from '../../api/queries';
import { UserText } from '../../ui/user-text';

interface RevokeTokensCheckboxProps {
  readonly userId: string;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
}

/** Offers to revoke a user's API tokens along with a new password. It is hidden if the user has none. */
export function RevokeTokensCheckbox({ userId, checked, onChange }: RevokeTokensCheckboxProps) {
  const { data: tokens = [] } = useInfiniteQuery(apiTokensQuery(userId));
  if (tokens.length === 0) return null;
  return (
    <Checkbox
      label="Also revoke all API tokens"
      description={
        <>
          Do this if someone else may have used the account. Anything that uses these tokens loses access:{' '}
          <UserText>{tokens.map(({ name }) => name).join(', ')}</UserText>
        </>
      }
      checked={checked}
      onChange={(event) => onChange(event.currentTarget.checked)}
    />
  );
}
