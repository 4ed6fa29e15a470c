// Lists the scenarios of a course: those in its structure.json, or else those in its subdirectories.
import type { JsonSchema } from '../checks/kind.ts';
import { normalizePath, readJsonFile, type ScenarioDirectory, ScenarioError, toPrintableLine } from './directory.ts';
import { readManifest } from './manifest.ts';
import { isStrayPath } from './sourceFiles.ts';

export interface CourseEntry {
  /** Relative to the course's directory. It is not printable, unlike the other fields. */
  path: string;
  title: string;
  description: string;
  /** Why the scenario cannot be opened. */
  error?: string;
}

export interface Course {
  directory: string;
  title: string;
  entries: readonly CourseEntry[];
}

interface CourseItem {
  path: string;
  title?: string;
  description?: string;
}

const text: JsonSchema = { type: 'string' };
const structureSchema: JsonSchema = {
  type: 'object',
  required: ['items'],
  properties: {
    title: text,
    items: {
      type: 'array',
      items: { type: 'object', required: ['path'], properties: { path: text, title: text, description: text } },
    },
  },
};

/** Courses contain groups, which contain scenarios. */
const maxDepth = 4;
const maxEntries = 2_000;

export const holdsFile = (directory: ScenarioDirectory, file: string, path = ''): boolean =>
  directory.list(path)?.some(({ name }) => name === file) ?? false;

const readStructure = (
  directory: ScenarioDirectory,
  path: string,
): { title?: string; items: CourseItem[] } | undefined =>
  readJsonFile(directory, normalizePath(`./${path}/structure.json`), structureSchema);

class CourseReader {
  readonly entries: CourseEntry[] = [];
  private readonly visited = new Set<string>(['']);

  constructor(private readonly directory: ScenarioDirectory) {}

  addGroup(path: string, depth: number): void {
    const listed = readStructure(this.directory, path)?.items;
    const found = (this.directory.list(path) ?? [])
      .filter(({ name, isDirectory }) => isDirectory && !isStrayPath(name) && name !== 'node_modules')
      .map(({ name }) => ({ path: name }))
      .sort((a, b) => a.path.localeCompare(b.path, 'en', { numeric: true }));
    for (const item of listed ?? found) {
      if (this.entries.length >= maxEntries) return;
      const whole = path === '' || item.path.startsWith('/') ? item.path : `${path}/${item.path}`;
      try {
        this.addItem({ ...item, path: normalizePath(whole) }, depth, listed !== undefined);
      } catch (error) {
        if (!(error instanceof ScenarioError)) throw error;
        this.entries.push({ ...describe({ ...item, path: whole }), error: error.message });
      }
    }
  }

  private addItem(item: CourseItem, depth: number, isListed: boolean): void {
    const { directory } = this;
    const { path } = item;
    if (this.visited.has(path)) return;
    this.visited.add(path);
    if (holdsFile(directory, 'index.json', path)) {
      const { title, description } = readManifest(directory.open(path));
      this.entries.push(describe({ ...(title && { title }), ...(description && { description }), ...item }));
    } else if (holdsFile(directory, 'lab.yaml', path)) this.entries.push(describe(item));
    else {
      const { length } = this.entries;
      if (depth < maxDepth) this.addGroup(path, depth + 1);
      if (isListed && this.entries.length === length) throw new ScenarioError(`${path}/index.json was not found`);
    }
  }
}

const describe = ({ path, title = path, description = '' }: CourseItem): CourseEntry => ({
  path,
  title: toPrintableLine(title),
  description: toPrintableLine(description),
});

export function readCourse(directory: ScenarioDirectory): Course {
  const reader = new CourseReader(directory);
  reader.addGroup('', 1);
  if (reader.entries.length === 0)
    throw new ScenarioError('it contains no scenario. A scenario is a directory with an index.json or a lab.yaml');
  const title = toPrintableLine(readStructure(directory, '')?.title ?? directory.name);
  return { directory: directory.path, title, entries: reader.entries };
}
