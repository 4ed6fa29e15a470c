// What a transaction does with a file whose directory is missing at the commit.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { runTransaction } from '#app/store/transaction.ts';

it('creates the directory again for a required file, but not for an optional one', () => {
  const home = mkdtempSync(join(tmpdir(), 'transaction-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));

  runTransaction(home, (transaction) => {
    for (const name of ['required', 'optional']) {
      mkdirSync(join(home, name));
      transaction.remove(join(home, name));
      transaction.writeFile(join(home, name, 'file'), Buffer.from(name), { isOptional: name === 'optional' });
    }
  });

  expect(readFileSync(join(home, 'required/file'), 'utf8')).toBe('required');
  expect(existsSync(join(home, 'optional'))).toBe(false);
});
