import { UserText } from '../../ui/user-text';
import { type Owner, useOwnerName } from './owners';

/** Who can edit a schema, e.g. `admins of shop`. */
export function OwnerName({ owner }: { owner: Owner | undefined }) {
  const name = useOwnerName(owner);
  if (!owner) return 'system administrators';
  if (name === null) return 'admins of another project';
  return (
    <>
      admins of <UserText>{name ?? '…'}</UserText>
    </>
  );
}
