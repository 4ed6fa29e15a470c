// Locates the package directory and reads its prebuilt content. Parsing the content sources would take longer than
// drawing a screen.
import { existsSync, readdirSync, readFileSync, statSync, watchFile } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isStrayPath } from '#practice/labs/scenarios/sourceFiles.ts';
import { checksum } from '../store/checksum.ts';

/** Finds the package root, regardless of where the build placed this module. */
export function packageDirectory(): string {
  for (let directory = dirname(fileURLToPath(import.meta.url)); ; directory = dirname(directory)) {
    if (existsSync(join(directory, 'labs', 'lab.schema.json'))) return directory;
    if (directory === dirname(directory))
      throw new Error('the labs/ directory is missing from this installation. Reinstall cka-lab');
  }
}

/** The Git commit from which the program was built, or null if it is unknown. build/commit.mjs records it. */
export function readBuiltCommit(): string | null {
  const file = new URL('./commit', import.meta.url);
  return existsSync(file) ? readFileSync(file, 'utf8') : null;
}

/** Calls `onUpdate` when an installation replaces the running program. It does not keep the process alive. */
export function watchForUpdate(onUpdate: () => void): void {
  const program = fileURLToPath(new URL('./cka-lab.cjs', import.meta.url));
  if (existsSync(program)) watchFile(program, { persistent: false, interval: 2000 }, onUpdate);
}

/** Whether a file or directory is missing, or it or anything in it was modified after `instant`. */
function changedSince(path: string, instant: number): boolean {
  const status = statSync(path, { throwIfNoEntry: false });
  if (!status || status.mtimeMs > instant) return true;
  return status.isDirectory() && readdirSync(path).some((name) => changedSince(`${path}/${name}`, instant));
}

/** Returns a line with the path and the checksum of each source file at a path, which is relative to the package. */
export function fingerprintSources(path: string, root = packageDirectory()): string[] {
  const status = isStrayPath(path) ? undefined : statSync(join(root, path), { throwIfNoEntry: false });
  if (status?.isFile()) return [`${path}/ ${checksum(readFileSync(join(root, path)))}`];
  const names = status?.isDirectory() ? readdirSync(join(root, path)).sort() : [];
  return names.flatMap((name) => fingerprintSources(`${path}/${name}`, root));
}

/** A stray file changes the time of its directory just as a deleted source does, so only the contents can tell. */
function hasBuiltSources(directory: string): boolean {
  const path = relative(packageDirectory(), directory).replaceAll(sep, '/');
  const built = getPrebuiltContent('sources')
    ?.readLines()
    .map((line): string => JSON.parse(line));
  return built?.filter((line) => line.startsWith(`${path}/`)).join('\n') === fingerprintSources(path).join('\n');
}

interface PrebuiltContent {
  /** One JSON line per item. The text is not kept, because it takes twice the size of its file. */
  readLines(): string[];
  /** Returns the lines that contain a string, without decoding the others. */
  findLines(text: string): string[];
  /**
   * Whether a directory is unchanged since the build. There are about a thousand lab files, so a caller that needs one
   * lab should pass only that lab's directory.
   */
  isStill(directory: string): boolean;
}

const prebuiltCache = new Map<string, PrebuiltContent | undefined>();

/**
 * Returns the prebuilt content with this name. In a checkout the sources may have changed since the build. An installed
 * package is assumed unchanged, since its file times only reflect when it was unpacked.
 */
export function getPrebuiltContent(name: string): PrebuiltContent | undefined {
  return prebuiltCache.getOrInsertComputed(name, () => readPrebuiltContent(name));
}

function findLines(bytes: Buffer, text: string): string[] {
  const lines: string[] = [];
  for (let at = bytes.indexOf(text); at >= 0;) {
    const end = bytes.indexOf('\n', at);
    lines.push(bytes.toString('utf8', bytes.lastIndexOf('\n', at) + 1, end < 0 ? bytes.length : end));
    at = end < 0 ? -1 : bytes.indexOf(text, end + 1);
  }
  return lines;
}

function readPrebuiltContent(name: string): PrebuiltContent | undefined {
  const file = new URL(`./${name}.json`, import.meta.url);
  const instant = statSync(file, { throwIfNoEntry: false })?.mtimeMs;
  if (instant === undefined) return undefined;
  const isCheckout = existsSync(join(packageDirectory(), 'src'));
  const bytes = readFileSync(file);
  return {
    readLines: () => bytes.toString().split('\n'),
    findLines: (text) => findLines(bytes, text),
    isStill: (directory) => !isCheckout || !changedSince(directory, instant) || hasBuiltSources(directory),
  };
}

/** Returns a lazy, cached reader that uses the prebuilt content if it is current, and otherwise loads the directory. */
export function createContentReader<Item>(
  name: string,
  directory: () => string,
  load: () => readonly Item[],
): () => readonly Item[] {
  let items: readonly Item[] | undefined;
  return () => {
    if (items) return items;
    const built = getPrebuiltContent(name);
    items = built?.isStill(directory()) ? built.readLines().map((line) => JSON.parse(line)) : load();
    return items;
  };
}
