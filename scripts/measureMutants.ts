// npx tsx scripts/measureMutants.ts FILE [SEEDS...]: appends the mutants of these seeds to FILE as JSON lines, and prints the figures of
// the whole file. SEEDS is a number, a range such as 1-300, or one kind of mutation of a seed, such as 17:typo.
import { appendFileSync, readFileSync } from 'node:fs';
import { runMutants, summarizeMutants } from '../test/practice/diagnosis/mutation/mutants.ts';

const [file, ...ranges] = process.argv.slice(2);
if (!file) throw new Error('usage: npx tsx scripts/measureMutants.ts FILE [SEEDS...]');

for (const range of ranges) {
  const [, first, last = first, kind] = /^(\d+)(?:-(\d+))?(?::(\w+))?$/.exec(range) ?? [];
  if (!first) throw new Error(`"${range}" is not a range of seeds`);
  for (let seed = Number(first); seed <= Number(last); seed++)
    try {
      for (const result of runMutants(seed, kind)) appendFileSync(file, `${JSON.stringify(result)}\n`);
    } catch (error) {
      console.error(`Seed ${seed} crashed:`, error);
      process.exitCode = 1;
    }
}

const rows = readFileSync(file, 'utf8').trim().split('\n');
console.table(summarizeMutants(rows.map((row) => JSON.parse(row))));
