import { useInfiniteQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { deletedSchemasQuery } from '../../api/deletion';
import { schemasQuery } from '../../api/queries';
import { DeletedList } from '../../shell/deleted-list';
import { ClampedText } from '../../ui/clamped-text';
import { Empty } from '../../ui/empty';
import { Filter } from '../../ui/filter';
import { Icon } from '../../ui/icons';
import { ButtonLink, InlineLink, TextLink } from '../../ui/links';
import { PagedView } from '../../ui/load-more';
import { Screen } from '../../ui/screen';
import { Table, TimeCell } from '../../ui/table';
import { UserText, UserNote } from '../../ui/user-text';
import { toRestorableSchema } from './deleted-schema';
import { OwnerName } from './owner-name';
import { useOwnerName, useSchemaPermissions } from './owners';

export function SchemasScreen() {
  const { q = '', project } = useSearch({ from: '/schemas' });
  const navigate = useNavigate();
  const { isLoaded, canCreate } = useSchemaPermissions();
  const projectName = useOwnerName(project);
  const list = useInfiniteQuery(schemasQuery(q, project));
  const count = list.data?.length;
  const isFiltered = q !== '' || list.isPlaceholderData;
  const createButton = canCreate && (
    <ButtonLink to="/new-schema" search={{ project }} leftSection={<Icon name="add" />}>
      Create schema
    </ButtonLink>
  );
  return (
    <Screen
      title="Schemas"
      subtitle={
        <>
          {project === undefined ? (
            'Schemas validate configs and are shared by all projects.'
          ) : (
            <>
              The schemas that <UserText>{projectName ?? 'this project'}</UserText> owns. Its configs can also use{' '}
              <InlineLink to="/schemas">any other schema</InlineLink>.
            </>
          )}
          {isLoaded && !canCreate && ' Project admins can create them.'}
        </>
      }
      actions={count !== 0 && createButton}
    >
      {(isFiltered || (count ?? 0) > 10) && (
        <Filter
          label="Filter schemas"
          placeholder="Filter by name or description"
          value={q}
          onChange={(text) => void navigate({ to: '/schemas', search: { q: text, project }, replace: true })}
        />
      )}
      <PagedView query={list}>
        {(items) =>
          items.length === 0 ? (
            <Empty
              icon="schemas"
              title={isFiltered ? 'No matching schemas' : project ? 'This project owns no schemas' : 'No schemas yet'}
            >
              <p>A schema defines which values a config can have, and provides the labels and hints for its form.</p>
              {createButton}
            </Empty>
          ) : (
            <Table columns={['Name', 'Description', 'Editable by', 'Version', 'Updated']}>
              {items.map(({ id, name, description, projectId, version, updatedAt }) => (
                <tr key={id}>
                  <td className="row-link">
                    <TextLink to="/schemas/$schemaId" params={{ schemaId: id }} fw={500} c="inherit">
                      <ClampedText text={name} />
                    </TextLink>
                  </td>
                  <td>{description && <UserNote text={description} />}</td>
                  <td data-label="Editable by">
                    <OwnerName owner={projectId} />
                  </td>
                  <td className="col-narrow" data-label="Version">
                    {version}
                  </td>
                  <TimeCell time={updatedAt} label="Updated" />
                </tr>
              ))}
            </Table>
          )
        }
      </PagedView>
      {canCreate && <DeletedList query={deletedSchemasQuery(project)} toRestorable={toRestorableSchema} />}
    </Screen>
  );
}
