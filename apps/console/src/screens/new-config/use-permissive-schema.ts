import { useInfiniteQuery, useMutation } from '@tanstack/react-query';
import { api, dataOf } from '../../api/client';
import { retryWrite } from '../../api/retry-write';
import { queryClient, schemas } from '../../api/queries';
import { JsonText } from '../../json/json-text';
import { notifyError } from '../../ui/notices';
import { ownedBy, useOwnerName, useOwnerFor, useSchemaRights } from '../schemas/owners';

const permissiveName = 'Anything';
const description = 'Accepts any value. For configs that have no schema yet.';

/** Selects the schema that accepts any value, creating it first if there is none and the user is allowed to. */
export function usePermissiveSchema(projectId: string, onChoose: (schemaId: string) => void) {
  const { isAdmin, canEdit } = useSchemaRights();
  const base = useOwnerFor(projectId);
  const baseName = useOwnerName(base);
  const { data: found = [] } = useInfiniteQuery(schemas(permissiveName));
  const permissive = found.filter(({ name, content }) => name.startsWith(permissiveName) && content.text === 'true');
  // Ignore those of other projects, which may add constraints to them later.
  const existing =
    permissive.find((each) => each.projectId === null) ?? permissive.find((each) => each.projectId === base);
  const create = useMutation({
    mutationFn: () => {
      const owned = isAdmin ? { name: permissiveName } : { name: `${permissiveName} in ${baseName}`, ...ownedBy(base) };
      const body = { ...owned, description, content: new JsonText('true') };
      return retryWrite((header) => dataOf(api.POST('/v1/schemas', { params: { header }, body })));
    },
    onSuccess: ({ id }) => {
      void queryClient.invalidateQueries({ queryKey: ['schemas'] });
      onChoose(id);
    },
    onError: notifyError,
  });
  return {
    isPossible: existing !== undefined || canEdit(base),
    choose: () => (existing ? onChoose(existing.id) : create.mutate()),
  };
}
