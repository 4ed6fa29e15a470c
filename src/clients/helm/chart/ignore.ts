// Parses .helmignore, which excludes files from a chart.
import { compilePathPattern } from '#lib/go/goGlob.ts';

interface IgnoreRule {
  isNegative: boolean;
  isDirectoryOnly: boolean;
  fits(path: string): boolean;
}

function parseIgnoreRule(line: string): IgnoreRule | undefined {
  const text = line.trim();
  if (text === '' || text.startsWith('#')) return undefined;
  if (text.includes('**')) throw new Error('double-star (**) syntax is not supported');

  const isNegative = text.startsWith('!');
  const isDirectoryOnly = text.endsWith('/');
  const pattern = text.slice(isNegative ? 1 : 0, isDirectoryOnly ? -1 : undefined);
  const fits = compilePathPattern(pattern.replace(/^\//, ''));
  return {
    isNegative,
    isDirectoryOnly,
    fits: pattern.includes('/') ? fits : (path) => fits(path.slice(path.lastIndexOf('/') + 1)),
  };
}

/**
 * Returns a predicate for whether a chart-relative path is ignored. As upstream, a `!` rule ignores every path that it
 * does not match.
 */
export function createIgnoreMatcher(text: string): (path: string, isDirectory: boolean) => boolean {
  const rules = [...text.replace(/^\ufeff/, '').split('\n'), 'templates/.?*'].flatMap(
    (line) => parseIgnoreRule(line) ?? [],
  );
  return (path, isDirectory) =>
    rules.some(({ isNegative, isDirectoryOnly: isForFolders, fits }) =>
      isForFolders && !isDirectory ? isNegative : fits(path) !== isNegative,
    );
}
