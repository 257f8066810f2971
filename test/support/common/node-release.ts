import type { InstalledPackage } from '../node/installed-package';

/** The oldest and newest Node.js releases that services may use. */
export const supportedReleases = [20, 24] as const;

/** The path of a Node.js binary of this release: the one running the tests, or one from the registry. */
export async function findNodeBinary(
  release: (typeof supportedReleases)[number],
  folder: InstalledPackage,
): Promise<string> {
  if (process.version.startsWith(`v${release}.`)) return process.execPath;
  const name = `node-${process.platform}-${process.arch}@${release}`;
  const printed = await folder.run(`npx --yes --package=${name} -- node -p process.execPath`);
  // npm may print other lines first.
  const binaryPath = printed.trim().split('\n').at(-1) ?? '';
  const version = await folder.run(`${binaryPath} --version`);
  if (!version.startsWith(`v${release}.`)) throw new Error(`${name} installed Node.js ${version}`);
  return binaryPath;
}
