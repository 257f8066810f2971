import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SpringVersion } from '../clients/spring-boot-service';
import { install } from '../tools/install';

/** The profiles of `dependencies/pom.xml`. */
export type Library = 'mvc' | 'webflux' | 'actuator' | 'jdbc' | 'cloud';

export const fullShopLibraries: readonly Library[] = ['mvc', 'actuator', 'jdbc', 'cloud'];

// The benchmark runs a compiled copy of this file, without the folders beside it.
const sources = join(process.cwd(), 'test/interop/spring-starter');
const maven = "MAVEN_OPTS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' mvn -q -B";

/** Returns the path of the SDK's jar, which is built again when a source file changes. */
export async function buildStarter(): Promise<string> {
  const module = join(process.cwd(), 'libs/java');
  // The script holds the POM, so that its hash covers it too.
  const pom = readFileSync(join(module, 'pom.xml')).toString('base64');
  const steps = [
    'mkdir -p src/main; mv java resources src/main',
    `echo ${pom} | base64 -d > pom.xml`,
    `${maven} package; mv target/*.jar starter.jar`,
  ];
  return join(await install('spring-starter', steps.join('; '), join(module, 'src/main')), 'starter.jar');
}

export async function installLibraries({ boot, cloud }: SpringVersion, libraries: readonly Library[]): Promise<string> {
  const flags = `-Dboot=${boot} -Dcloud=${cloud} -P${libraries.join()}`;
  const script = `${maven} dependency:copy-dependencies -DoutputDirectory=jars ${flags}`;
  return join(await install('spring-starter-libraries', script, join(sources, 'dependencies')), 'jars', '*');
}

/** Returns a class path with the programs in `service/` and these libraries, but without the starter. */
export async function installService(version: SpringVersion, libraries: readonly Library[]): Promise<string> {
  const all = `${await buildStarter()}:${await installLibraries(version, fullShopLibraries)}`;
  const script = `javac -J-XX:TieredStopAtLevel=1 -parameters -cp '${all}' -d classes *.java`;
  const service = await install('spring-starter-service', script, join(sources, 'service'));
  return `${service}/classes:${await installLibraries(version, libraries)}`;
}
