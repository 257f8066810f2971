import { flagConfigs, flagVectors } from '../conformance/flag-vectors';
import { itUnless } from '../support/runner/skip-reasons';
import { firstReport, goClient, javaOfrepClient, pythonClient, untilReported } from './clients/clients';
import { ServedProject } from './tools/served-project';

const database = { host: 'db-1', port: 5432 };
const checkout = { express: true, currency: 'EUR', fee: 0.25, database };
const flags = {
  boolean: true,
  string: 'EUR',
  integer: 5432,
  float: 0.25,
  object: database,
  missing: 'FLAG_NOT_FOUND',
  mismatch: 'TYPE_MISMATCH',
};

describe("OpenFeature's OFREP providers", () => {
  const project = new ServedProject();
  beforeAll(() => project.start());
  afterAll(() => project.close());

  itUnless(pythonClient.skipReason, 'Python agrees with the shared flag vectors', async () => {
    await project.set(flagConfigs, 'flag-malformed');
    const { url } = await project.startAgent('--instance', 'vectors');
    const program = await pythonClient.start('vectors', url, JSON.stringify(flagVectors));
    expect(await firstReport(program)).toEqual({ answers: flagVectors.map(({ isOn }) => isOn) });
  });

  for (const [language, client] of Object.entries({ Python: pythonClient, Java: javaOfrepClient, Go: goClient })) {
    itUnless(client.skipReason, `${language} evaluates flags of each type, and sees a change`, async () => {
      await project.set({ checkout });
      const { url } = await project.startAgent('--instance', language);
      const program = await client.start('ofrep', url);
      expect(await firstReport(program)).toEqual(flags);

      await project.set({ checkout: { ...checkout, currency: 'CHF' } });
      await untilReported(program, { ...flags, string: 'CHF' });
      await program.stop();
    });
  }
});
