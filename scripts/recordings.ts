// Implements `npx tsx scripts/recordings.ts`: replays all sessions, removes commands that now match from the known failures, and
// prints the match count of each set. Arguments select sets, topics or sessions. `--show N` prints differences, and
// `--all` also adds them to the list, which is only for a new recording.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type KnownFailures, replay, sessionsOf, topics } from '../test/recorded/recordings.ts';

const list = join(import.meta.dirname, '../test/recorded/failing.json');
const args = process.argv.slice(2);
const show = args.includes('--show') ? Number(args[args.indexOf('--show') + 1]) : 0;
const chosen = args.filter((word, i) => !word.startsWith('--') && args[i - 1] !== '--show');
const known: KnownFailures = JSON.parse(readFileSync(list, 'utf8'));
const regressions: string[] = [];
const scores: string[] = [];
let shown = 0;

for (const [set, names] of Object.entries(topics)) {
  const isChosen = (session: string): boolean =>
    chosen.length === 0 || chosen.some((word) => word === set || word === session || session.startsWith(`${word}/`));
  let matching = 0;
  let compared = 0;
  for (const session of names.flatMap(sessionsOf).filter(isChosen)) {
    const verdicts = await replay(session);
    const wrong = verdicts.filter(({ matches }) => !matches);
    for (const { number, recorded, here } of wrong)
      if (shown++ < show) console.log(`--- ${session} ${number}\n${recorded}\n--- here\n${here}\n`);
    compared += verdicts.length;
    matching += verdicts.length - wrong.length;
    const numbers = wrong.map(({ number }) => number);
    const allowed = args.includes('--all') ? numbers : (known[session] ?? []);
    regressions.push(...numbers.filter((number) => !allowed.includes(number)).map((number) => `${session} ${number}`));
    known[session] = numbers.filter((number) => allowed.includes(number));
  }
  if (compared > 0)
    scores.push(`${set}: ${matching} of ${compared} commands match (${((100 * matching) / compared).toFixed(1)}%)`);
}

const lines = Object.entries(known)
  .filter(([, numbers]) => numbers.length > 0)
  .sort(([a], [b]) => (a < b ? -1 : 1))
  .map(([session, numbers]) => `  ${JSON.stringify(session)}: [${numbers.join(', ')}]`);
writeFileSync(list, `{\n${lines.join(',\n')}\n}\n`);
for (const name of regressions) console.log(`not a known difference: ${name}`);
console.log(scores.join('\n') || `No recording matches ${chosen.join(' ')}.`);
process.exitCode = regressions.length > 0 || scores.length === 0 ? 1 : 0;
