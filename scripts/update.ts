// Implements `npm run update -- [ID...]`: regenerates every derived file, each after those that it is derived from.
// With IDs, it surveys only new tasks and those whose ID contains one of them, and does not replay the recordings.
import spawn from 'cross-spawn';

const ids = process.argv.slice(2);
if (ids.some((id) => id.startsWith('-'))) {
  console.error('Usage: npm run update -- [ID...]');
  process.exit(2);
}

const steps: [program: string, ...args: string[]][] = [
  ['tsx', 'scripts/apiTypes.ts'],
  ['tsx', 'scripts/curriculum.ts'],
  ['biome', 'format', '--write', 'src/practice/families/curriculum.ts'],
  ['tsx', 'scripts/schemas.ts'],
  ['vitest', 'run', 'lib/settings/docs.test', 'families/goals.test', '--update'],
  ['tsx', 'scripts/verifications.ts', ...ids],
  ['tsx', 'scripts/diagnoses.ts', ...ids],
  // Only adds tasks. Surveying one again would change what a seed draws.
  ['tsx', 'scripts/finalChecks.ts'],
];
if (ids.length === 0) steps.push(['tsx', 'scripts/recordings.ts']);

for (const [program, ...args] of steps) {
  console.log(`--- npx ${[program, ...args].join(' ')}`);
  const { status } = spawn.sync(program, args, { stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}
