// Installs dependencies and rebuilds if they are missing or out of date; `node build/ensure.mjs packages` only
// installs. Requires only Node and npm.
import '../bin/version.js';
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { restoreGlobalDirectory } from './globalGitInstall.mjs';
import { reportProgress } from './progress.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const at = (path) => join(root, path);

function newest(path) {
  if (!existsSync(path)) return 0;
  const stat = statSync(path);
  if (!stat.isDirectory()) return stat.mtimeMs;
  // A directory's mtime reveals deleted files.
  return Math.max(stat.mtimeMs, ...readdirSync(path).map((name) => newest(join(path, name))));
}

const packagesIn = (lock) => (existsSync(at(lock)) ? JSON.parse(readFileSync(at(lock), 'utf8')).packages : {});

/**
 * Whether every package is installed at its locked version. Optional packages may be missing, except binaries for the
 * current platform.
 */
function isInstalled() {
  const there = packagesIn('node_modules/.package-lock.json');
  const isForHere = ({ os, cpu, libc }) => os?.includes(process.platform) && cpu?.includes(process.arch) && !libc;
  return Object.entries(packagesIn('package-lock.json')).every(
    ([path, wanted]) =>
      path === '' || there[path]?.version === wanted.version || (wanted.optional && !isForHere(wanted)),
  );
}

// No dependency needs its install script, and the build tools are required even with NODE_ENV=production.
const install = 'npm ci --ignore-scripts --include=dev --include=optional --no-audit --no-fund';
if (!isInstalled()) {
  reportProgress('installing the build tools (360 MB, only needed once)');
  // During `npm install -g`, npm passes its own target to scripts. The build tools belong in this directory.
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^npm_config_(global|location|prefix)$/i.test(name)),
  );
  // Use the system shell: on Windows, npm is a script that only a shell can start.
  const { status } = spawnSync(install, { cwd: root, env, stdio: ['inherit', 2, 'inherit'], shell: true });
  if (status !== 0) process.exit(status ?? 1);
}

const sources = ['src', 'build', 'labs', 'locales', 'package.json', 'package-lock.json'];
if (process.argv[2] !== 'packages' && newest(at('dist/built')) < Math.max(...sources.map((path) => newest(at(path))))) {
  await import('./build.mjs');
}

restoreGlobalDirectory(root);
