// The progress of `npm run explore -- --all`, from which a stopped run resumes. A case is named by its command.
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const directory = join(import.meta.dirname, '../../node_modules/.cache/explore');

const readLines = (name: string): string[] =>
  existsSync(join(directory, name)) ? (readFileSync(join(directory, name), 'utf8').match(/.+/g) ?? []) : [];

/** Returns the seed of the run. Resumes the unfinished one, unless `seed` names another. */
export function openJournal(seed: number | undefined, randomSeed: number): number {
  const [saved] = readLines('seed').map(Number);
  const chosen = seed ?? saved ?? randomSeed;
  if (chosen !== saved) deleteJournal();

  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, 'seed'), String(chosen));
  return chosen;
}

export const deleteJournal = (): void => rmSync(directory, { recursive: true, force: true });

export const readPassedCases = (): string[] => readLines('passed');

export const recordPassedCase = (command: string): void => appendFileSync(join(directory, 'passed'), `${command}\n`);
