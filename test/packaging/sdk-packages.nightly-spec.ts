import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { release } from '../../apps/server/src/common/release';
import { InstalledPackage } from '../support/node/installed-package';
import { aWorld, type World } from '../support/node/world';
import { describeUnless, itUnless, withoutTools } from '../support/runner/skip-reasons';

let world: World;
let user: InstalledPackage;
beforeAll(async () => void (world = await aWorld()));
afterAll(() => world.close());
beforeEach(() => void (user = new InstalledPackage()));
afterEach(() => user.remove());

describeUnless(withoutTools('python3'), 'the Python SDK', () => {
  const program = `
import config_guardian, importlib.metadata, importlib.resources
print(importlib.metadata.version("config-guardian"), (importlib.resources.files(config_guardian) / "py.typed").is_file())`;

  it.each([
    ['pip==26.3.1', 'pip'],
    ['uv==0.14.1', 'uv pip'],
  ])("installs from a node's index with %s", async (installer, command) => {
    await user.run(`
      python3 -m venv .venv && . .venv/bin/activate
      pip install --quiet --no-compile ${installer}
      ${command} install --no-index -f ${world.url}/downloads/ config-guardian`);
    expect(await user.run(`.venv/bin/python -c '${program}'`)).toBe(`${release}+node True\n`);
  });
});

itUnless(withoutTools('go', 'curl'), 'the Go SDK can be tidied, verified, vendored and built offline', async () => {
  const index = await (await fetch(`${world.url}/downloads/`)).text();
  const program = 'package main\nimport "config-guardian.invalid/guardian"\nfunc main() { _ = guardian.Connect }\n';
  writeFileSync(join(user.folder, 'main.go'), program);
  await user.run(`
    export GOPROXY=off
    mkdir third_party
    curl -fsS ${world.url}/downloads/config-guardian-go.tgz | tar -xz -C third_party
    go mod init shop
    ${/go mod edit [^<]+/.exec(index)?.[0]}
    go mod tidy
    go mod verify
    go mod vendor
    go build`);
  expect(await user.run("ls third_party; find third_party -name '*_test.go'")).toBe('guardian\n');
});

itUnless(withoutTools('javac', 'mvn', 'curl'), 'the Java SDK can be deployed, and its jar needs no other', async () => {
  const program = `
    class Shop {
      public static void main(String[] arguments) {
        var config = invalid.configguardian.Guardian.fromValues(java.util.Map.of("port", "80"));
        System.out.print(config.bind("port", Integer::valueOf).get());
      }
    }`;
  writeFileSync(join(user.folder, 'Shop.java'), program);
  // Skipping the installation keeps this build out of the developer's local repository.
  await user.run(`
    curl -fsS ${world.url}/downloads/config-guardian-java.tgz | tar -xz
    mvn -B -q -f config-guardian-java deploy -Dmaven.install.skip -DaltDeploymentRepository=company::file://$PWD/company`);
  const jar = `company/invalid/configguardian/config-guardian/${release}/config-guardian-${release}.jar`;
  expect(await user.run(`java -cp ${jar} Shop.java`)).toBe('80');
  expect(await user.run('ls config-guardian-java/src')).toBe('main\n');
});
