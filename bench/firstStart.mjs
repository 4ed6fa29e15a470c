// Measures `npm start` in a fresh clone of the committed code, up to the first frame. npm's cache is the user's own.
import { execFileSync, execSync } from 'node:child_process';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

function measureClone({ root, directory, home }) {
  const clone = join(directory, 'clone');
  execFileSync('git', ['clone', '--quiet', root, clone], { stdio: 'pipe' });
  const startedAt = performance.now();
  execSync('npm start -- --first-screen', { cwd: clone, env: { ...process.env, CKA_LAB_HOME: home }, stdio: 'pipe' });
  const seconds = (performance.now() - startedAt) / 1000;
  const modules = join(clone, 'node_modules');
  const sizes = readdirSync(modules, { recursive: true }).map((path) => statSync(join(modules, path)).size);
  return { seconds, megabytes: sizes.reduce((sum, size) => sum + size, 0) / 1e6 };
}

export function firstStart(build) {
  const own = measureClone(build);
  const other = build.other && measureClone(build.other);
  return [
    { label: 'npm start in a clone, to the first frame', value: own.seconds, unit: 's', otherValue: other?.seconds },
    { label: 'installed packages', value: own.megabytes, unit: 'MB', aim: 60, otherValue: other?.megabytes },
  ];
}
