import { join } from 'node:path';
import { InstalledPackage } from '../support/node/installed-package';
import { itUnless, withoutTools } from '../support/runner/skip-reasons';

const root = join(__dirname, '..', '..');
const checkout = new InstalledPackage();
afterAll(async () => {
  await checkout.stop();
  checkout.remove();
});

itUnless(withoutTools('bash', 'npm'), 'npm start runs a node in a checkout', async () => {
  await checkout.start(`env DATA_DIR=${join(checkout.folder, 'data')} npm start --prefix ${root}`);
  await checkout.stop();
  expect(checkout.output).toMatch(/"node is ready to serve"[^]*shutdown completed in/);
});
