import { TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { api, dataOf } from '../../api/client';
import { currentUserQuery } from '../../api/queries';
import { teamsQuery } from '../../api/teams';
import { Empty } from '../../ui/empty';
import { Filter } from '../../ui/filter';
import { FormDialog } from '../../ui/form-dialog';
import { Icon } from '../../ui/icons';
import { TextLink } from '../../ui/links';
import { PagedView } from '../../ui/load-more';
import { Screen } from '../../ui/screen';
import { Table, TimeCell } from '../../ui/table';
import { useChange } from '../../ui/use-change';
import { UserText } from '../../ui/user-text';
import { OpenButton } from '../../ui/dialog-buttons';

const maxRowsWithoutFilter = 10;

export function TeamsScreen() {
  const { q = '' } = useSearch({ from: '/teams' });
  const navigate = useNavigate();
  const { data: currentUser } = useQuery(currentUserQuery());
  const list = useInfiniteQuery(teamsQuery(q));
  const isAdmin = currentUser?.isAdmin === true;
  const isFiltered = q !== '' || list.isPlaceholderData;
  return (
    <Screen
      title="Teams"
      subtitle={
        isAdmin
          ? 'A team’s members have all its roles. Give it roles under Access in a project’s settings.'
          : 'The teams that you are in. System administrators change their members.'
      }
      actions={
        isAdmin && (
          <OpenButton label="Create team" variant="filled" leftSection={<Icon name="add" />}>
            {(onClose) => <CreateTeam onClose={onClose} />}
          </OpenButton>
        )
      }
    >
      {(isFiltered || (list.data?.length ?? 0) > maxRowsWithoutFilter) && (
        <Filter
          label="Filter teams"
          placeholder="Filter by name"
          value={q}
          onChange={(text) => void navigate({ to: '/teams', search: { q: text }, replace: true })}
        />
      )}
      <PagedView query={list}>
        {(teams) =>
          teams.length === 0 ? (
            <Empty
              icon="teams"
              title={isFiltered ? 'No matching teams' : isAdmin ? 'No teams yet' : 'You are in no team'}
            />
          ) : (
            <Table columns={['Team', 'Members', 'Created']}>
              {teams.map(({ id, name, memberCount, createdAt }) => (
                <tr key={id}>
                  <td className="row-link">
                    <TextLink to="/teams/$teamId" params={{ teamId: id }} fw={500} c="inherit">
                      <UserText>{name}</UserText>
                    </TextLink>
                  </td>
                  <td className="col-narrow" data-label="Members">
                    {memberCount}
                  </td>
                  <TimeCell time={createdAt} isOptional />
                </tr>
              ))}
            </Table>
          )
        }
      </PagedView>
    </Screen>
  );
}

function CreateTeam({ onClose }: { onClose: () => void }) {
  const [name, setName] = useInputState('');
  const navigate = useNavigate();
  const create = useChange(
    (_input: undefined, header) => dataOf(api.POST('/v1/teams', { params: { header }, body: { name } })),
    { showsErrorsInline: true },
  );
  const onSuccess = ({ id: teamId }: { readonly id: string }): void =>
    void navigate({ to: '/teams/$teamId', params: { teamId } });
  return (
    <FormDialog
      title="Create team"
      submitLabel="Create team"
      mutation={create}
      onSubmit={() => create.mutate(undefined, { onSuccess })}
      onClose={onClose}
    >
      <TextInput
        label="Name"
        description="For example, payments. It cannot be changed, and is unrelated to an SSO group of the same name."
        autoComplete="off"
        required
        data-autofocus
        value={name}
        onChange={setName}
      />
    </FormDialog>
  );
}
