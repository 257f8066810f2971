import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';
import type { InstanceAddress, SdkService } from '../sdks/running-service';
import { testServices } from '../sdks/service-scenarios';
import { Launcher, type Variant, variants } from './launcher';

const readResult = ({ cwd }: InstanceAddress): Promise<string> => readFile(join(cwd, 'result'), 'utf8');

/**
 * `$BUILD` is the launcher's URL. The application runs until its JVM stops, because closing a WebFlux application
 * would also stop the event loops of the others.
 */
function toService({ name, version, kind, libraries, webType }: Variant): SdkService {
  const script = `
    printf '%s\\n' 'Greeter$${kind}' --spring.main.web-application-type=${webType} --server.port=$PORT \
      --cg.url=$CG_URL --cg.api-key=$CG_API_KEY --cg.app=$CG_APP --cg.instance=$CG_INSTANCE --result-file=$PWD/result |
      curl -sS --fail-with-body --data-binary @- "$BUILD/start"
    exec sleep 3600`;
  const build = async (): Promise<string> => (await Launcher.for(version, libraries)).url;
  return { name, build, script, ...(kind === 'Worker' && { work: readResult }) };
}

describeUnless(withoutTools('bash', 'curl', 'flock', 'mvn'), 'changes to a service with the starter', () => {
  afterAll(() => Launcher.stopAll());
  testServices(variants.map(toService));
});
