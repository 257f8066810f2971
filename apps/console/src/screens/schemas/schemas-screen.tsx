import { useInfiniteQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { deletedSchemas } from '../../api/deletion';
import { schemas } from '../../api/queries';
import { DeletedThings } from '../../shell/deleted-things';
import { Awaited } from '../../ui/awaited';
import { Brief } from '../../ui/brief';
import { Empty } from '../../ui/empty';
import { Filter } from '../../ui/filter';
import { Icon } from '../../ui/icons';
import { ButtonLink, TextLink } from '../../ui/links';
import { More } from '../../ui/more';
import { Screen } from '../../ui/screen';
import { When } from '../../ui/when';
import { Written } from '../../ui/written-text';
import { deletedSchema } from './deleted-schema';
import { OwnerName } from './owner-name';
import { useSchemaRights } from './owners';

export function SchemasScreen() {
  const { q = '' } = useSearch({ from: '/schemas' });
  const navigate = useNavigate();
  const { isKnown, mayCreate } = useSchemaRights();
  const list = useInfiniteQuery(schemas(q));
  const count = list.data?.length;
  const isFiltered = q !== '' || list.isPlaceholderData;
  const create = mayCreate && (
    <ButtonLink to="/new-schema" leftSection={<Icon name="add" />}>
      Create schema
    </ButtonLink>
  );
  return (
    <Screen
      title="Schemas"
      about={`Schemas validate configs and are shared by all projects.${isKnown && !mayCreate ? ' Project admins can create them.' : ''}`}
      actions={count !== 0 && create}
    >
      {(isFiltered || (count ?? 0) > 10) && (
        <Filter
          label="Filter schemas"
          placeholder="Filter by name or description"
          value={q}
          onChange={(text) => void navigate({ to: '/schemas', search: { q: text }, replace: true })}
        />
      )}
      <Awaited answer={list}>
        {(found) =>
          found.length === 0 ? (
            <Empty icon="schemas" title={isFiltered ? 'No matching schemas' : 'No schemas yet'}>
              <p>A schema defines which values a config can have, and provides the labels and hints for its form.</p>
              {create}
            </Empty>
          ) : (
            <table className="rows">
              <thead>
                <tr>
                  <th>Name</th>
                  <th>Editable by</th>
                  <th>Version</th>
                  <th>Updated</th>
                </tr>
              </thead>
              <tbody>
                {found.map(({ id, name, description, projectId, version, updatedAt }) => (
                  <tr key={id}>
                    <td className="row-link">
                      <TextLink to="/schemas/$schemaId" params={{ schemaId: id }} fw={600}>
                        <Brief text={name} />
                      </TextLink>
                      {description && (
                        <div className="aside">
                          <Written>{description}</Written>
                        </div>
                      )}
                    </td>
                    <td data-label="Editable by">
                      <OwnerName owner={projectId} />
                    </td>
                    <td className="col-narrow" data-label="Version">
                      {version}
                    </td>
                    <td className="col-narrow" data-label="Updated">
                      <When time={updatedAt} />
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          )
        }
      </Awaited>
      <More {...list} />
      {mayCreate && <DeletedThings query={deletedSchemas()} deletedOf={deletedSchema} />}
    </Screen>
  );
}
