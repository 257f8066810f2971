import { useInfiniteQuery, useMutation } from '@tanstack/react-query';
import { api, dataOf } from '../../api/client';
import { persistently } from '../../api/persistent-write';
import { queries, schemas } from '../../api/queries';
import { JsonText } from '../../json/json-text';
import { tellTrouble } from '../../ui/notices';
import { ownedBy, useNameOfOwner, useOwnerFor, useSchemaRights } from '../schemas/owners';

const anything = 'Anything';
const description = 'Accepts any value. For configs that have no schema yet.';

/** Selects the schema that accepts any value, creating it first if there is none and the user is allowed to. */
export function useWithoutRules(projectId: string, onChoose: (schemaId: string) => void) {
  const { isAdmin, mayChange } = useSchemaRights();
  const base = useOwnerFor(projectId);
  const ofBase = useNameOfOwner(base);
  const { data: found = [] } = useInfiniteQuery(schemas(anything));
  const free = found.filter(({ name, content }) => name.startsWith(anything) && content.text === 'true');
  // Ignore those of other projects, which may add constraints to them later.
  const known = free.find((each) => each.projectId === null) ?? free.find((each) => each.projectId === base);
  const create = useMutation({
    mutationFn: () => {
      const owned = isAdmin ? { name: anything } : { name: `${anything} in ${ofBase}`, ...ownedBy(base) };
      const body = { ...owned, description, content: new JsonText('true') };
      return persistently((header) => dataOf(api.POST('/v1/schemas', { params: { header }, body })));
    },
    onSuccess: ({ id }) => {
      void queries.invalidateQueries({ queryKey: ['schemas'] });
      onChoose(id);
    },
    onError: tellTrouble,
  });
  return {
    isPossible: known !== undefined || mayChange(base),
    choose: () => (known ? onChoose(known.id) : create.mutate()),
  };
}
