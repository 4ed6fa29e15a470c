// Tests that the repository can be checked out on file systems that ignore case, as on macOS and Windows.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '../..');

/** Returns the files and directories whose path differs from an earlier one only in case or Unicode normalization. */
function findCollisions(files: readonly string[]): string[] {
  const paths = files.flatMap((file) => file.split('/').map((_, i, names) => names.slice(0, i + 1).join('/')));
  const seen = new Set<string>();
  return [...new Set(paths)].filter((path) => seen.size === seen.add(path.normalize().toLowerCase()).size);
}

it('finds collisions of files and of directories', () =>
  expect(findCollisions(['a/x', 'a/X', 'A/y', 'b/x'])).toEqual(['a/X', 'A']));

it.skipIf(!existsSync(join(root, '.git')))('no two tracked files differ only in case', () => {
  const files = execFileSync('git', ['ls-files', '-z'], { cwd: root, encoding: 'utf8' }).split('\0');
  expect(files).toContain('package.json');
  expect(findCollisions(files)).toEqual([]);
});
