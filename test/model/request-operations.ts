// The operations on change requests.
import {
  anIntent,
  choose,
  chooseRecent,
  clockTime,
  describeItems,
  type Operation,
  someItems,
  someOptions,
  stages,
} from './generators';
import type { Person, Reviewer } from './model';
import { hasAmbiguousList } from './plans';
import { ChangeRequest, type Item, type RequestOptions } from './request-model';
import { isBlockedByErasure, isUndoWriteGone } from './retention-model';
import { people, type RequestIds, reviewers, type Scenario } from './scenario';

function toInput(scenario: Scenario, { publishAt, until, publishOnApproval, hasStages }: RequestOptions) {
  const toText = (time?: number) => (time === undefined ? undefined : new Date(time).toISOString());
  const timing = `${publishAt ? ` at ${clockTime(scenario, publishAt)}` : ''}${until ? ` until ${clockTime(scenario, until)}` : ''}`;
  return {
    fields: {
      title: 'Change',
      ...(publishOnApproval && { publishOnApproval }),
      publishAt: toText(publishAt),
      until: toText(until),
      ...(hasStages && { stages }),
    },
    timing: `${timing}${publishOnApproval ? ' publishOnApproval' : ''}${hasStages ? ' in stages' : ''}`,
  };
}

/** `plan` returns the items that the model expects, or refuses. */
export async function openRequest(
  scenario: Scenario,
  by: Person,
  description: string,
  plan: () => readonly Item[],
  input: object,
  { addsPassword, ...options }: RequestOptions & { readonly addsPassword?: boolean },
): Promise<void> {
  const { model } = scenario;
  const { fields, timing } = toInput(scenario, options);
  const ids = await scenario.perform<RequestIds>(
    `open request ${model.requests.length}${timing}: ${description}`,
    [by, 'POST', '/v1/requests', { ...fields, ...input }],
    () => new ChangeRequest(model, by, plan(), options),
    { mayBeGone: options.reverts && isUndoWriteGone(options.reverts), addsPassword },
  );
  if (ids) scenario.requests.set(model.requests.at(-1)!, ids);
}

/** Acts on a recent change request, usually on one for which the action makes sense. */
export const onRequest = (
  weight: number,
  isSensible: (request: ChangeRequest) => boolean,
  act: (scenario: Scenario, request: ChangeRequest) => Promise<void>,
): Operation => ({
  weight,
  async run(scenario) {
    const requests = scenario.model.requests.filter(({ projects }) => projects.length > 0);
    const request = chooseRecent(scenario, scenario.random.happens(0.05) ? requests : requests.filter(isSensible));
    if (request) await act(scenario, request);
  },
});

async function post(
  scenario: Scenario,
  request: ChangeRequest,
  [by, action, input]: readonly [Reviewer, string, object?],
  applyToModel: () => void,
): Promise<void> {
  const { id, hash } = scenario.requests.get(request)!;
  const ids = await scenario.perform<RequestIds>(
    `${action} ${request.name}`,
    [by, 'POST', `/v1/requests/${id}/${action}`, input ?? { hash }],
    applyToModel,
    { mayBeGone: (action === 'publish' || action === 'update') && isBlockedByErasure(request) },
  );
  if (ids) scenario.requests.set(request, ids);
}

const review = (action: 'approve' | 'reject') => (scenario: Scenario, request: ChangeRequest) => {
  const by = choose(scenario, [...people, ...reviewers, ...people.filter((person) => person !== request.author)]);
  return post(scenario, request, [by, action], () => request[action](by));
};

const canPredictRebase = ({ items, options }: ChangeRequest): boolean =>
  !items.some(({ config }) => config.project.isDeleted) && !options.reverts?.writes.some(hasAmbiguousList);

export const requestOperations: Readonly<Record<string, Operation>> = {
  request: {
    weight: 18,
    run(scenario) {
      const items = someItems(scenario);
      const input = { items: items.map((item) => scenario.toItem(item)) };
      return openRequest(
        scenario,
        choose(scenario, people),
        describeItems(items),
        () => items,
        input,
        someOptions(scenario),
      );
    },
  },

  approve: onRequest(30, ({ state }) => state === 'open', review('approve')),
  reject: onRequest(2, ({ stage }) => stage === 'pending', review('reject')),

  publish: onRequest(
    20,
    ({ state, options }) => state === 'approved' && !options.publishAt && !options.hasStages,
    (scenario, request) => {
      const { by } = anIntent(scenario).intent;
      return post(scenario, request, [by, 'publish'], () => request.publish(by));
    },
  ),

  withdraw: onRequest(
    1,
    ({ isEditable }) => isEditable,
    (scenario, request) => post(scenario, request, [request.author, 'withdraw'], () => request.withdraw()),
  ),

  expire: onRequest(
    4,
    ({ isLive }) => isLive,
    (scenario, request) => {
      const { intent, fields } = anIntent(scenario);
      return post(scenario, request, [intent.by, 'expire', fields], () => request.expireNow(intent));
    },
  ),

  edit: onRequest(
    3,
    ({ isEditable }) => isEditable,
    async (scenario, request) => {
      // The design does not say which base version the edit of an undo or of an included override keeps.
      if (request.options.reverts || request.items.some(({ baseVersion }) => baseVersion === Infinity)) return;
      const [items, options] = [someItems(scenario), someOptions(scenario)];
      const { fields, timing } = toInput(scenario, options);
      const { id, hash } = scenario.requests.get(request)!;
      const input = { ...fields, hash, items: items.map((item) => scenario.toItem(item)) };
      const ids = await scenario.perform<RequestIds>(
        `edit ${request.name}${timing}: ${describeItems(items)}`,
        [request.author, 'PUT', `/v1/requests/${id}`, input],
        () => request.edit(items, options),
      );
      if (ids) scenario.requests.set(request, ids);
    },
  ),

  update: onRequest(
    5,
    ({ isEditable, isBehind }) => isEditable && isBehind,
    async (scenario, request) => {
      if (canPredictRebase(request)) await post(scenario, request, [request.author, 'update'], () => request.update());
    },
  ),
};

/** The author loses a role, and gets it back after a colleague has taken over the change request. */
export const reopen = onRequest(
  10,
  ({ isEditable }) => isEditable,
  async (scenario, request) => {
    if (!canPredictRebase(request)) return;
    const { id, hash } = scenario.requests.get(request)!;
    const by = choose(
      scenario,
      people.filter((person) => person !== request.author),
    );
    await scenario.asViewer(request.author, request.projects[0]!, async () => {
      const ids = await scenario.perform<RequestIds>(
        `reopen ${request.name} as request ${scenario.model.requests.length}`,
        [by, 'POST', `/v1/requests/${id}/reopen`, { hash }],
        () => request.reopen(by),
        { mayBeGone: isBlockedByErasure(request) },
      );
      if (ids) scenario.requests.set(scenario.model.requests.at(-1)!, ids);
    });
  },
);
