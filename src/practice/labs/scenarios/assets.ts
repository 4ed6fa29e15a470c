// Expands the assets of a scenario to files on hosts. A file keeps its path relative to assets/ below its target.
import { fileModePattern, type LabHostFile } from '../index.ts';
import { maxAssetBytes, maxTextBytes, normalizePath, type ScenarioDirectory, ScenarioError } from './directory.ts';
import type { ManifestAsset } from './manifest.ts';
import { decodeUnlessBinary } from './sourceFiles.ts';

const maxCopies = 2_000;

/** Matches `*` and `?` without a regular expression, which could take exponential time on an untrusted pattern. */
function matchesSegment(pattern: string, name: string): boolean {
  let at = 0;
  let from = 0;
  let star = -1;
  let resume = 0;
  while (from < name.length) {
    if (pattern[at] === '*') [star, resume] = [at++, from];
    else if (pattern[at] === '?' || pattern[at] === name[from]) [at, from] = [at + 1, from + 1];
    else if (star < 0) return false;
    else [at, from] = [star + 1, ++resume];
  }
  return /^\**$/.test(pattern.slice(at));
}

const joinPath = (parent: string, name: string): string => (parent === '' ? name : `${parent}/${name}`);

/** Returns the files that match, and `**` matches any number of directories. A plain directory name matches its files. */
function findFiles(directory: ScenarioDirectory, pattern: string): string[] {
  const segments = pattern.split('/');
  const found = new Set<string>();
  const visited = new Set<string>();
  const visit = (path: string, index: number): void => {
    const segment = segments[index] ?? '**';
    const isLast = index >= segments.length - 1;
    if (visited.has(`${index} ${path}`)) return;
    visited.add(`${index} ${path}`);
    if (segment === '**' && !isLast) visit(path, index + 1);
    for (const { name, isDirectory } of directory.list(path) ?? []) {
      if (!matchesSegment(segment, name) || (name === '.git' && segment !== name)) continue;
      if (!isDirectory && isLast) found.add(joinPath(path, name));
      else if (isDirectory && segment === '**') visit(joinPath(path, name), index);
      else if (isDirectory && (!isLast || segment === name)) visit(joinPath(path, name), index + 1);
    }
  };
  visit('', 0);
  return [...found].sort();
}

function targetPathOf(target: string, file: string): string {
  const parent = target.startsWith('/') ? target : `/root/${target.replace(/^(?:~|\$HOME)(?=\/|$)/, '')}`;
  return `${parent}/${file.replace(/^assets\//, '')}`.replace(/\/(?:\.?\/)+/g, '/');
}

export class AssetCollector {
  readonly hostFiles: LabHostFile[] = [];
  /** Git for Windows converts every text file to CRLF. Otherwise, an asset may have its line endings on purpose. */
  private readonly isConverted: boolean;

  constructor(
    private readonly directory: ScenarioDirectory,
    private readonly files: Map<string, string>,
    private readonly warnings: string[],
  ) {
    this.isConverted = directory.read('index.json', maxTextBytes)?.includes('\r') ?? false;
  }

  add({ file: pattern, target, chmod }: ManifestAsset, host: string): void {
    const mode = chmod === undefined ? undefined : String(chmod);
    const isValidMode = mode !== undefined && new RegExp(fileModePattern).test(mode);
    if (mode !== undefined && !isValidMode) this.warnings.push(`The asset ${pattern} has an invalid chmod: ${mode}.`);
    for (const file of this.match(pattern)) {
      if (!this.load(file)) continue;
      if (this.hostFiles.length >= maxCopies) throw new ScenarioError(`there are more than ${maxCopies} assets`);
      this.hostFiles.push({ file, host, path: targetPathOf(target, file), ...(isValidMode ? { mode } : {}) });
    }
  }

  /**
   * Copies the files that a script names as `assets/FILE` although index.json does not list them. Such scripts were
   * tested in the scenario's directory, but here they start in /root.
   */
  addUnlisted(scripts: readonly string[], host: string): void {
    const named = scripts.flatMap((text) => text.match(/(?<=[\s"'=](?:\.\/)?)assets\/[\w./-]+/g) ?? []);
    if (named.length === 0) return;
    const available = new Set(findFiles(this.directory, 'assets/**'));
    for (const file of new Set(named)) {
      const path = `/root/${file}`;
      if (!available.has(file) || this.hostFiles.some((entry) => entry.host === host && entry.path === path)) continue;
      this.add({ file: file.slice('assets/'.length), target: '/root/assets' }, host);
    }
  }

  private match(pattern: string): string[] {
    let inAssets: string;
    try {
      inAssets = normalizePath(/^[/\\]/.test(pattern) ? pattern : `assets/${pattern}`);
    } catch {
      this.warnings.push(`The asset ${pattern} is outside the scenario's directory, so it was not copied.`);
      return [];
    }
    const found = findFiles(this.directory, inAssets);
    // Some scenarios keep their assets next to index.json, or include `assets/` in the pattern.
    if (found.length === 0) found.push(...findFiles(this.directory, inAssets.replace(/^assets\//, '')));
    if (found.length === 0) this.warnings.push(`The asset ${pattern} matches no file in assets/.`);
    return found;
  }

  private load(file: string): boolean {
    try {
      if (this.files.has(file)) return true;
      const raw = this.directory.read(file, maxAssetBytes);
      if (raw === undefined) throw new ScenarioError(`${file} was not found`);
      const text = decodeUnlessBinary(raw);
      this.files.set(file, this.isConverted || text.startsWith('#!') ? text : raw);
      return true;
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      this.warnings.push(`An asset was not copied: ${error.message}.`);
      return false;
    }
  }
}
