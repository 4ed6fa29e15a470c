// The static file tree of the base disk image. A host's state holds only the differences from it.
import { elfHeader } from '#lib/formats/elf.ts';
import type { HostFile, HostState } from '../state.ts';

/** A file, or a function that computes it from the host's current state and returns undefined if it does not exist. */
export type BaseFileSource = HostFile | ((host: HostState) => HostFile | undefined);

export const textFile = (content: string, mode = 0o644, group = 'root'): HostFile => ({
  text: content,
  mode,
  owner: 'root',
  group,
});
export const directoryEntry = (mode = 0o755, group = 'root'): HostFile => ({
  text: '',
  mode,
  owner: 'root',
  group,
  directory: true,
});
export const symlinkFile = (target: string): HostFile => ({ text: '', mode: 0o777, owner: 'root', link: target });
export const socketFile = (mode = 0o660): HostFile => ({ text: '', mode, owner: 'root', special: 'socket' });
export const deviceFile = (
  special: 'character' | 'block',
  major: number,
  minor: number,
  mode = 0o666,
  group = 'root',
): HostFile => ({
  text: '',
  mode,
  owner: 'root',
  group,
  special,
  device: [major, minor],
});

/** A simulated executable. Its contents are only an ELF header and the program's name. */
export const executableFile = (name: string, size?: number): HostFile => ({
  text: elfHeader + name,
  mode: 0o755,
  owner: 'root',
  ...(size === undefined ? {} : { size }),
});

/** The name of the program in a simulated executable; undefined for any other file. */
export const parseExecutableName = (content: string): string | undefined =>
  content.startsWith(elfHeader) ? content.slice(elfHeader.length) : undefined;

/** Maps paths to files. Parent directories exist implicitly. */
export class BaseFileTree {
  private readonly below = new Map<string, Set<string>>();

  constructor(private readonly made: Readonly<Record<string, BaseFileSource>>) {
    for (const path in made) this.add(path);
  }

  private add(path: string): void {
    for (let end = path.lastIndexOf('/'), name = path; end >= 0 && name !== '/'; end = name.lastIndexOf('/')) {
      const parent = name.slice(0, end) || '/';
      const known = this.below.get(parent);
      if (known?.has(name.slice(end + 1))) return;
      this.below.set(parent, (known ?? new Set()).add(name.slice(end + 1)));
      name = parent;
    }
  }

  at(host: HostState, path: string): HostFile | undefined {
    const made = this.made[path];
    if (made !== undefined) return typeof made === 'function' ? made(host) : made;
    return this.below.has(path) ? directoryEntry() : undefined;
  }

  names(host: HostState, path: string): string[] {
    return [...(this.below.get(path) ?? [])].filter(
      (name) => this.at(host, `${path === '/' ? '' : path}/${name}`) !== undefined,
    );
  }

  /** Lists the paths below a directory, recursively. */
  paths(host: HostState, path: string): string[] {
    return this.names(host, path).flatMap((name) => {
      const whole = `${path === '/' ? '' : path}/${name}`;
      return this.at(host, whole)?.directory ? [whole, ...this.paths(host, whole)] : [whole];
    });
  }
}
