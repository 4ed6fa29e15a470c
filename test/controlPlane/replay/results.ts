// The results of the replay, with one line for each item, and the directory through which runs resume and share work.
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const verdicts = ['same', 'different', 'not run'] as const;

export interface ReplayResult {
  verdict: (typeof verdicts)[number];
  /** Required unless the verdict is `same`. */
  reason?: string;
}

export const resultsFile = 'test/controlPlane/replay/results.txt';

export function readResults(file: string): Map<string, ReplayResult> {
  const lines = readFileSync(file, 'utf8').split(/\r?\n/).filter(Boolean);
  return new Map(
    lines.map((line) => {
      const [, id, name, reason] = /^(\S+) +([a-z ]+?)(?:: (.+))?$/.exec(line) ?? [];
      const verdict = verdicts.find((each) => each === name);
      if (!id || !verdict) throw new Error(`${file} has an invalid line: ${line}`);
      return [id, { verdict, ...(reason && { reason }) }];
    }),
  );
}

export const formatResult = (id: string, { verdict, reason }: ReplayResult): string =>
  `${id.padEnd(40)} ${verdict}${reason ? `: ${reason}` : ''}`;

/** Creates a directory as a lock. One that is older than `maxAgeMs` belongs to a run that was killed. */
function tryLock(path: string, maxAgeMs: number): boolean {
  const modifiedAt = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
  if (Date.now() - modifiedAt > maxAgeMs) rmSync(path, { recursive: true, force: true });
  return mkdirSync(path, { recursive: true }) !== undefined;
}

const maxItemMs = 30 * 60_000;

/** An item is finished once its transcript is in the directory. */
export class ReplayProgress {
  private readonly claimed = new Set<string>();

  constructor(
    private readonly directory: string,
    private readonly file: string,
  ) {
    mkdirSync(directory, { recursive: true });
    process.on('exit', () => {
      for (const id of this.claimed) this.release(id);
    });
  }

  private pathOf(id: string, extension: 'log' | 'lock'): string {
    return join(this.directory, `${id.replace('/', '.')}.${extension}`);
  }

  isFinished(id: string): boolean {
    return existsSync(this.pathOf(id, 'log'));
  }

  /** Returns false if the item is finished, or is running on another cluster. */
  claim(id: string): boolean {
    if (this.isFinished(id) || !tryLock(this.pathOf(id, 'lock'), maxItemMs)) return false;
    this.claimed.add(id);
    return true;
  }

  private release(id: string): void {
    rmSync(this.pathOf(id, 'lock'), { recursive: true, force: true });
    this.claimed.delete(id);
  }

  async finish(id: string, result: ReplayResult, transcript: string): Promise<void> {
    const lock = this.pathOf('results', 'lock');
    while (!tryLock(lock, 10_000)) await sleep(50);
    const lines = [...readResults(this.file).set(id, result)].map((entry) => `${formatResult(...entry)}\n`);
    writeFileSync(`${this.file}.new`, lines.sort().join(''));
    renameSync(`${this.file}.new`, this.file);
    rmSync(lock, { recursive: true });
    writeFileSync(this.pathOf(id, 'log'), transcript);
    this.release(id);
  }
}
