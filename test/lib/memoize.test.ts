// Caches of pure functions.
import { describe, expect, it } from 'vitest';
import { memoizeByReads } from '#lib/memoize.ts';

describe('memoizeByReads', () => {
  type Files = Record<string, string>;
  /** Concatenates a file with the files that its lines name. */
  function expand(read: (path: string) => string | undefined, path: string): string {
    const text = read(path);
    if (text === undefined) throw new Error(`${path} is missing`);
    return text.replace(/<(\w+)>/g, (_, name: string) => expand(read, name));
  }
  function run(compute: typeof expand, files: Files, path: string): { result: string; reads: string[] } {
    const reads: string[] = [];
    const read = (name: string): string | undefined => {
      reads.push(name);
      return files[name];
    };
    try {
      return { result: compute(read, path), reads };
    } catch (error) {
      return { result: String(error), reads };
    }
  }

  it('has the results and makes the reads of the function itself, whichever files have changed', () => {
    const memoized = memoizeByReads(expand);
    const versions: Files[] = [
      { main: '<a> <b> <a>', a: '1', b: '2' },
      { main: '<a> <b> <a>', a: '1', b: '3' },
      { main: '<a> <b> <a>', a: '<b>', b: '3' },
      { main: '<a> <b> <a>', a: '1' },
      { main: '<a> <b> <a>', a: '1', b: '' },
      { main: '<b>', a: '1', b: '2' },
      {},
    ];
    for (const files of [...versions, ...versions])
      for (const path of ['main', 'a']) expect(run(memoized, files, path)).toEqual(run(expand, files, path));
  });

  it('computes a result once for the same contents', () => {
    const memoized = memoizeByReads((read, path: string) => ({ text: read(path) }));
    const first = memoized(() => 'one', 'main');
    expect(memoized(() => 'two', 'main')).toEqual({ text: 'two' });
    expect(memoized(() => 'one', 'main')).toBe(first);
  });
});
