// Implements `npm run update -- [ID...]`: regenerates every derived file, each after those that it is derived from.
// With IDs, it surveys only new tasks and those whose ID contains one of them, and does not replay the recordings.
import { spawnSync } from 'node:child_process';

const ids = process.argv.slice(2);
if (ids.some((id) => id.startsWith('-')) || !process.env.npm_execpath) {
  console.error('Usage: npm run update -- [ID...]');
  process.exit(2);
}

const steps = [
  ['api-types'],
  ['curriculum'],
  ['schemas'],
  ['test', '--update', 'lib/settings/docs.test', 'families/goals.test'],
  ['verifications', ...ids],
  // Only adds tasks. Surveying one again would change what a seed draws.
  ['final-checks'],
  ...(ids.length > 0 ? [] : [['recordings']]),
];

for (const [script, ...args] of steps) {
  console.log(`--- npm run ${[script, ...(args.length > 0 ? ['--', ...args] : [])].join(' ')}`);
  const npmArgs = [process.env.npm_execpath, 'run', '--silent', script, '--', ...args];
  const { status } = spawnSync(process.execPath, npmArgs, { stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}
