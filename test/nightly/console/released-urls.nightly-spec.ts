import type { ConsoleUser } from '../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../support/console/console-suite';
import type { World } from '../../support/node/world';
import { createMarkupFixture, markup, type MarkupFixture } from '../../slow/console/screens/markup-fixture';

type ReleasedUrl = readonly [url: string, heading: string | RegExp, redirect?: string];

/** Every route of release 0.3.0 with its search parameters. They include all routes of 0.2.0. */
function releasedUrls({
  projectId,
  environmentId,
  key,
  requestId,
  schemaId,
  webhookId,
}: MarkupFixture): readonly ReleasedUrl[] {
  const project = `/projects/${projectId}`;
  const audit = `who=admin@example.com&what=config&config=${key}&from=2020-01-01&to=2999-01-01T10:00`;
  return [
    ['/?q=planted', 'Home'],
    [project, 'Configs', `${project}/configs`],
    [`${project}/configs?q=planted&prefix=p`, 'Configs'],
    [`${project}/configs/${key}?tab=history&from=1&to=2`, key],
    [`${project}/new-config`, /^(Create|New) config/],
    [`${project}/activity?last=day&where=${environmentId}`, 'Activity'],
    [`${project}/changes`, 'Drafts'],
    [`${project}/requests?state=open`, 'Change requests'],
    [`${project}/requests/${requestId}?edit=true`, markup],
    [`${project}/protection`, 'Protection'],
    [
      `${project}/compare?left=${projectId}&right=${environmentId}`,
      'Configs',
      `${project}/configs?differing=true&environments=${projectId},${environmentId}`,
    ],
    [`${project}/compare?left=${projectId}&right=${projectId}&at=2020-01-01T10:00:00.000Z`, 'Compare'],
    [`${project}/secrets`, 'Secrets'],
    [`${project}/members`, 'Access'],
    [`${project}/api-key`, 'API keys'],
    [`${project}/webhooks`, 'Webhooks'],
    [`${project}/webhooks/${webhookId}`, 'https://127.0.0.1'],
    [`${project}/audit?${audit}`, 'Audit log'],
    ['/activity?last=week', 'Activity'],
    ['/requests?state=ended', 'Change requests'],
    [`/requests/${requestId}`, markup],
    ['/schemas?q=planted', 'Schemas'],
    [`/schemas/${schemaId}?tab=json`, markup],
    [`/new-schema?tab=json&project=${projectId}`, /^(Create|New) schema/],
    [`/search?q=${key}`, 'Search'],
    ['/users?q=admin', 'Users'],
    [`/audit?project=${projectId}&${audit}`, 'System audit log'],
    ['/cluster', 'Cluster'],
    ['/account', 'Sessions and tokens'],
    ['/signed-in', 'Signed in'],
    ['/cg?machine=laptop', 'Authorize'],
  ];
}

describeConsole('the URLs of released consoles', () => {
  let world: World;
  let user: ConsoleUser;

  setUpConsole((setup) => ({ world, user } = setup));

  it('lead to the same screen or its successor, and keep their search parameters', async () => {
    const parse = (url: string) => [
      new URL(url).pathname.replace(/\/$/, ''),
      Object.fromEntries(new URL(url).searchParams),
    ];
    for (const [url, name, redirect = url] of releasedUrls(await createMarkupFixture(world))) {
      await user.navigate(url);
      await user.page.getByRole('heading', { level: 1, name }).waitFor();
      expect(parse(user.page.url())).toEqual(parse(`${world.url}/console${redirect}`));
    }
    expect(user.browserErrors).toEqual([]);
  });
});
