import { join } from 'node:path';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';
import { install } from '../tools/install';
import { testServices } from './service-scenarios';

async function buildExample(): Promise<string> {
  // The name of this copy has a hash of its files, so a change of the SDK rebuilds the example.
  const sdk = await install('go-sdk', 'true', join(process.cwd(), 'libs/go'));
  const script = `mkdir third_party; cp -R '${sdk}' third_party/guardian; go vet .; go build -o greeter .`;
  return install('go-example', script, join(process.cwd(), 'examples/go'));
}

describeUnless(withoutTools('bash', 'flock', 'go'), 'changes to a service with the Go SDK', () => {
  testServices([{ name: 'net/http', build: buildExample, script: 'exec "$BUILD/greeter" -listen "127.0.0.1:$PORT"' }]);
});
