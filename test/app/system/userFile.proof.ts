// Tests that a huge file on the user's computer is refused with a message that names the limit.
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createRealFileSystem } from '#app/run/files.ts';
import { localFiles } from '#app/shell/localFiles.ts';
import { readUserFile } from '#app/system/userFile.ts';

it('reads 64 MiB, and refuses one byte more in kubectl and scp', () => {
  const directory = mkdtempSync(join(tmpdir(), 'cka-lab-file-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const path = join(directory, 'big');
  const size = 64 * 1024 * 1024;
  const limit = 'exceeds the cka-lab limit of 64 MiB per file';
  writeFileSync(path, '');
  truncateSync(path, size);
  expect(readUserFile(path).length).toBe(size);
  truncateSync(path, size + 1);
  expect(() => createRealFileSystem(directory).readBytes?.('big')).toThrow(`big ${limit}`);
  expect(() => localFiles.read(path)).toThrow(`No space left on device (the file ${limit})`);
});
