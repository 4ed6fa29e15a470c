// Installs dependencies and rebuilds if they are missing or out of date. Requires only Node and npm. The argument is one of:
//   packages   only install
//   fast       keep the prebuilt clusters, even if the simulator has changed
//   clean      rebuild everything
import '../bin/version.js';
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { recordCommit } from './commit.mjs';
import { restoreGlobalDirectory } from './globalGitInstall.mjs';
import { readBuildRecord } from './prebuilt.mjs';
import { reportProgress } from './progress.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const at = (path) => join(root, path);

const [, , mode] = process.argv;
if (![undefined, 'packages', 'fast', 'clean'].includes(mode)) {
  console.error('Usage: node build/ensure.mjs [packages|fast|clean]');
  process.exit(2);
}

function latestMtime(path) {
  if (!existsSync(path)) return 0;
  const stat = statSync(path);
  if (!stat.isDirectory()) return stat.mtimeMs;
  // A directory's mtime reveals deleted files.
  return Math.max(stat.mtimeMs, ...readdirSync(path).map((name) => latestMtime(join(path, name))));
}

const packagesIn = (lock) => (existsSync(at(lock)) ? JSON.parse(readFileSync(at(lock), 'utf8')).packages : {});

/**
 * Whether every package is installed at its locked version. Optional packages may be missing, except binaries for the
 * current platform.
 */
function isInstalled() {
  const installed = packagesIn('node_modules/.package-lock.json');
  const isForThisPlatform = ({ os, cpu, libc }) =>
    os?.includes(process.platform) && cpu?.includes(process.arch) && !libc;
  return Object.entries(packagesIn('package-lock.json')).every(
    ([path, wanted]) =>
      path === '' || installed[path]?.version === wanted.version || (wanted.optional && !isForThisPlatform(wanted)),
  );
}

// No dependency needs its install script, and the build tools are required even with NODE_ENV=production.
const install = 'npm ci --ignore-scripts --include=dev --include=optional --no-audit --no-fund';
if (!isInstalled()) {
  reportProgress('installing the build tools (about 300 MB, only needed once)');
  // During `npm install -g`, npm passes its own target to scripts. The build tools belong in this directory.
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^npm_config_(global|location|prefix)$/i.test(name)),
  );
  // Use the system shell: on Windows, npm is a script that only a shell can start.
  const { status } = spawnSync(install, { cwd: root, env, stdio: ['inherit', 2, 'inherit'], shell: true });
  if (status !== 0) process.exit(status ?? 1);
}

const sources = ['src', 'build', 'labs', 'locales', 'package.json', 'package-lock.json'];
const isOutdated = () =>
  latestMtime(at('dist/built')) < Math.max(...sources.map((path) => latestMtime(at(path)))) ||
  (mode !== 'fast' && readBuildRecord(at('dist'))?.isStale);

if (mode === 'clean' || (mode !== 'packages' && isOutdated())) {
  const { buildDistribution } = await import('./build.mjs');
  await buildDistribution({ clean: 'none', fast: 'stale' }[mode] ?? 'current');
}
if (mode !== 'packages') recordCommit(root);

restoreGlobalDirectory(root);
