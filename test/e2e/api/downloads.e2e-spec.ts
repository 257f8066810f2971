import request from 'supertest';
import { expectDownloads } from '../../support/node/downloads';
import { expectProblem } from '../../support/http/problem';
import { sharedWorld } from '../../support/runner/shared-node';

describe('/downloads/', () => {
  it('serves the client packages without a login', async () => expectDownloads((await sharedWorld()).url));

  it.each(['other.tgz', '..%2Fapps%2Fcli%2Fpackage.json'])('returns 404 for %s', async (name) => {
    const response = await fetch(`${(await sharedWorld()).url}/downloads/${name}`);
    expect(await response.json()).toMatchObject({ status: 404, code: 'route-not-found' });
  });
});

describe.each(['/downloads/config-guardian-client.tgz', '/docs/swagger-ui.css'])('the static file %s', (path) => {
  it('returns 416 with its size for a range beyond its end', async () => {
    const response = await request((await sharedWorld()).url)
      .get(path)
      .set('Range', 'bytes=999999999-');
    expectProblem(response, 416, 'range-not-satisfiable');
    expect(response.headers['content-range']).toMatch(/^bytes \*\/\d+$/);
  });

  it.each([
    ['If-Match', '"other"'],
    ['If-Unmodified-Since', 'Thu, 01 Jan 1970 00:00:00 GMT'],
  ])('returns 412 if %s fails', async (header, value) => {
    expectProblem(
      await request((await sharedWorld()).url)
        .get(path)
        .set(header, value),
      412,
      'version-conflict',
    );
  });
});
