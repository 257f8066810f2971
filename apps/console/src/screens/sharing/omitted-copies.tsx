import { Alert } from '@mantine/core';
import type { ApiSchemas } from '../../api/client';
import { Icon } from '../../ui/icons';
import { TextList } from '../../ui/text-list';

const maxListedCopies = 5;

/** Lists the copies of shared configs that a plan leaves out. */
export const OmittedCopies = ({ copies = [] }: { readonly copies?: readonly ApiSchemas['LinkedConfigDto'][] }) =>
  copies.length > 0 && (
    <Alert color="orange" icon={<Icon name="link" />} role="status" title="Linked configs are not included">
      <TextList items={[...new Set(copies.map(({ message }) => message))]} max={maxListedCopies} />
    </Alert>
  );
