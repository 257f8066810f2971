import { Histogram, Registry } from 'prom-client';
import { QuickHistogram } from './quick-histogram';

const [name, help] = ['http_request_duration_seconds', 'Time until the end of the response.'];
const bounds = [0.001, 0.0025, 0.25, 10];

const linesOf = async (registry: Registry): Promise<readonly string[]> =>
  (await registry.metrics())
    .split('\n')
    // Label order is irrelevant.
    .map((line) => line.replace(/\{(.*)\}/, (_, labels: string) => `{${labels.split(',').sort().join()}}`))
    .sort();

/** Feeds the same observations to QuickHistogram and to prom-client's histogram. */
function createPair<Label extends string = never>(labelNames: readonly Label[]) {
  const [ours, theirs] = [new Registry(), new Registry()];
  const quick = new QuickHistogram(ours, { name, help, bounds, labelNames });
  const reference = new Histogram({ name, help, labelNames, buckets: [...bounds], registers: [theirs] });
  const observe = (labels: Readonly<Record<Label, string>>, value: number, count = 1): void => {
    quick.observe(labels, value, count);
    for (let n = 0; n < count; n += 1) reference.observe(labels, value);
  };
  return { observe, expectSame: async () => expect(await linesOf(ours)).toEqual(await linesOf(theirs)) };
}

const values = [0, 0.001, 0.0010001, 0.25, 10, 11];

it("produces the same output as prom-client's histogram", async () => {
  const { observe, expectSame } = createPair(['method', 'route', 'status']);
  await expectSame();
  const read = { method: 'GET', route: '/v1/read/:key', status: '200' };
  const notFound = { ...read, status: '404' };
  for (const labels of [read, notFound, read]) for (const value of values) observe(labels, value);
  observe(notFound, 0.5, 3);
  await expectSame();
});

it('reports a histogram without labels before the first observation', async () => {
  const { observe, expectSame } = createPair([]);
  await expectSame();
  for (const value of values) observe({}, value);
  await expectSame();
});
