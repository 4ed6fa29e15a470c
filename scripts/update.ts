// Implements `npm run update -- [ID...]`: regenerates every derived file, each after those that it is derived from.
// With IDs, it surveys only new tasks and those whose ID contains one of them, and does not replay the recordings.
// A written lab affects only its verifications and diagnoses, so the other steps are then left out.
import { spawnSync } from 'cross-spawn';
import { readLabs } from '#app/content/labs.ts';

const ids = process.argv.slice(2);
if (ids.some((id) => id.startsWith('-'))) {
  console.error('Usage: npm run update -- [ID...]');
  process.exit(2);
}

type Step = [program: string, ...args: string[]];

const taskSteps: Step[] = [
  ['tsx', 'scripts/verifications.ts', ...ids],
  ['tsx', 'scripts/diagnoses.ts', ...ids],
];

const allSteps: Step[] = [
  ['tsx', 'scripts/apiTypes.ts'],
  ['tsx', 'scripts/curriculum.ts'],
  ['biome', 'format', '--write', 'src/practice/families/curriculum.ts'],
  ['tsx', 'scripts/schemas.ts'],
  ['vitest', 'run', 'lib/settings/docs.test', 'families/goals.proof', '--update'],
  ...taskSteps,
  // Only adds tasks. Surveying one again would change what a seed draws.
  ['tsx', 'scripts/finalChecks.ts'],
];
if (ids.length === 0) allSteps.push(['tsx', 'scripts/recordings.ts']);

const written = new Set(readLabs().map(({ id }) => id));
const steps = ids.length > 0 && ids.every((id) => written.has(id)) ? taskSteps : allSteps;

for (const [program, ...args] of steps) {
  console.log(`--- npx ${[program, ...args].join(' ')}`);
  const { status } = spawnSync(program, args, { stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}
