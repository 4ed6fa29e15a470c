// The scenario that compares kubectl with a real control plane on this computer. besideControlPlane.mjs measures it.
import { execFileSync, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const pathOf = (name) => fileURLToPath(new URL(name, import.meta.url));

/** Keeps the user's own HOME, whose cache has the programs. */
const runBesideControlPlane = (...command) =>
  execFileSync('bash', [pathOf('../test/controlPlane/start.sh'), ...command], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });

export function controlPlane(build) {
  if (process.platform !== 'linux' || spawnSync('micromamba', ['--version']).status !== 0)
    return [{ label: 'skipped: needs Linux and micromamba' }];

  // The first start installs the programs, which is not measured.
  runBesideControlPlane('true');
  const script = pathOf('besideControlPlane.mjs');
  return JSON.parse(runBesideControlPlane(process.execPath, script, build.root, String(Date.now())));
}
