import { holdsPlainData, parseStored } from '@config-guardian/values';
import { queryOptions, useQueries, useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { activeChangeRequestsQuery, type ChangeRequestDetail } from '../../api/change-requests';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { findConfig } from '../../api/find-config';
import { isActive } from '../../api/rollouts';
import { maxFieldsPerRow } from '../../api/values';
import type { Annotations, FieldRequest, OtherEnvironment } from '../../editing/form/annotations';
import type { Project, ProjectFamily } from '../../ui/project-family';
import { environmentNameOf } from '../../ui/environment';

type Config = ApiSchemas['ConfigDto'];

const maxMarkedRequests = 20;

/** The content of a config, or null if the environment does not have it. */
const contentQuery = (projectId: string, key: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'config', key, 'content'],
    retry: false,
    queryFn: async ({ signal }) => {
      const config = await findConfig(projectId, key, signal);
      return config ? { text: config.content.text, isPlainData: holdsPlainData(config) } : null;
    },
  });

function statusOf(content: object | null | undefined, isError: boolean | undefined): OtherEnvironment['status'] {
  if (isError) return 'failed';
  if (content === undefined) return 'loading';
  return content === null ? 'missing' : 'loaded';
}

function useOtherEnvironments(projects: readonly Project[], key: string): readonly OtherEnvironment[] {
  // The combined result is plain data, so it keeps its identity until a value changes.
  const results = useQueries({
    queries: projects.map(({ id }) => contentQuery(id, key)),
    combine: (queries) =>
      projects.map((project, index) => {
        const { data, isError } = queries[index] ?? {};
        const status = statusOf(data, isError);
        return { id: project.id, name: environmentNameOf(project), status, data: isError ? undefined : data };
      }),
  });
  return useMemo(
    () =>
      results.map(({ data, ...environment }) => ({
        ...environment,
        content: data ? parseStored(data.text) : undefined,
        isPlainData: data?.isPlainData ?? false,
      })),
    [results],
  );
}

function toFieldRequest(request: ChangeRequestDetail, { projectId, key }: Config): FieldRequest {
  const { id: requestId, title, isLive, rollout, state, publishAt, items } = request;
  const { owned, patch, changes = [] } = items.find((item) => item.projectId === projectId && item.key === key) ?? {};
  // A running temporary change marks the values that its expiry restores, or the whole config if they are unlisted.
  if (isLive) return { projectId, requestId, title, kind: 'temporary', pointers: owned ? (owned.paths ?? ['']) : [] };
  const isScheduled = state === 'approved' && publishAt !== null && !request.isBehind;
  const waitingKind = isScheduled ? 'scheduled' : 'request';
  const kind = rollout && isActive(rollout) ? 'rollout' : waitingKind;
  // A patch can set a value to what it is now, which is not among its changes.
  const patched = patch?.filter(({ op }) => op !== 'test').map(({ path }) => path) ?? [];
  return { projectId, requestId, title, kind, pointers: [...patched, ...changes.map(({ pointer }) => pointer)] };
}

function useFieldRequests(config: Config) {
  const { projectId, key, version } = config;
  const list = useQuery(activeChangeRequestsQuery(projectId, key));
  const active =
    list.data?.filter(
      ({ isLive, isSuperseded, state }) => isLive || (!isSuperseded && state !== 'published' && state !== 'rejected'),
    ) ?? [];
  // One temporary change can take values over from another without creating a version, so `liveIds` is in the key.
  const liveIds = active.filter(({ isLive }) => isLive).map(({ id }) => id);
  return useQueries({
    queries: active.slice(0, maxMarkedRequests).map(({ id: requestId, hash, state, isBehind, rollout }) =>
      queryOptions({
        queryKey: [
          'project',
          projectId,
          'config',
          key,
          'request',
          requestId,
          { version, hash, state, isBehind, rollout, liveIds },
        ],
        retry: false,
        queryFn: async ({ signal }) =>
          toFieldRequest(
            await dataOf(api.GET('/v1/requests/{requestId}', { params: { path: { requestId } }, signal })),
            config,
          ),
      }),
    ),
    combine: (queries) => ({
      requests: queries.flatMap(({ data }) => data ?? []),
      hasFailed: list.isError || queries.some(({ isError }) => isError),
      isTruncated: active.length > maxMarkedRequests,
    }),
  });
}

/** The fields that changed in base since the last promotion. Adds '', the whole config, if some may be missing. */
const behindBaseQuery = ({ projectId, key, version, baseVersion }: Config, parentId: string | undefined) =>
  queryOptions({
    queryKey: ['project', projectId, 'behind base', key, version, baseVersion],
    retry: false,
    queryFn: async ({ signal }) => {
      const query = { key, environments: `${projectId},${parentId}`, fields: maxFieldsPerRow };
      const params = { path: { projectId }, query };
      const [row] = (await dataOf(api.GET('/v1/projects/{projectId}/values', { params, signal }))).items;
      // A field refers to its cell's marks by index.
      const markIndex = row?.cells[0]?.marks.findIndex(({ type }) => type === 'behind-base') ?? -1;
      if (!row || markIndex < 0) return [];
      const pointers = row.fields
        .filter(({ values }) => values[0]?.marks.includes(markIndex))
        .map(({ pointer }) => pointer);
      const isComplete = pointers.length > 0 && row.fields.length >= row.differingCount;
      return isComplete ? pointers : ['', ...pointers];
    },
  });

/** Loads the annotations of a config's form. `gaps` explains any marks that are missing. */
export function useConfigAnnotations(config: Config, publishedText: string, family: ProjectFamily | undefined) {
  const { projectId, key, version } = config;
  const environments = useOtherEnvironments(family?.accessible.filter(({ id }) => id !== projectId) ?? [], key);
  const { requests, hasFailed, isTruncated } = useFieldRequests(config);
  const isEnvironment = Boolean(family?.current.parentId);
  const enabled = isEnvironment && family?.parent !== undefined;
  const behindBase = useQuery({ ...behindBaseQuery(config, family?.parent?.id), enabled });
  const { data: overrides, isError } = useQuery({
    queryKey: ['project', projectId, 'overrides', key, version, config.baseVersion],
    enabled,
    retry: false,
    queryFn: async ({ signal }) => {
      const params = { path: { projectId, key } };
      const items = await dataOf(api.GET('/v1/projects/{projectId}/configs/{key}/overrides', { params, signal }));
      return items.map(({ pointer, parentValue }) => ({ pointer, baseText: parentValue?.text }));
    },
  });
  const annotations = useMemo(
    (): Annotations => ({
      published: parseStored(publishedText),
      overrides: overrides ?? [],
      behindBase: behindBase.data ?? [],
      requests,
      environments,
    }),
    [publishedText, overrides, behindBase.data, requests, environments],
  );
  const gaps = [
    isEnvironment && !family?.parent && 'Overrides are not marked, because that requires access to the base project.',
    isError && 'Could not load the overrides.',
    behindBase.isError && 'Could not load which values are behind base.',
    hasFailed && 'Could not load all change requests, so some marks may be missing.',
    isTruncated && `Only ${maxMarkedRequests} of the change requests are marked.`,
  ].filter((gap) => gap !== false);
  return {
    annotations,
    gaps,
    canRetry: isError || behindBase.isError || hasFailed || environments.some(({ status }) => status === 'failed'),
  };
}
