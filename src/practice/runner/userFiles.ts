// Locates the user's files, which are in the working directory on their computer or in their home directory on the base
// host.
import { type HostState, makeDirectory, readFile, writeFile } from '#linux/host/index.ts';

export const candidateHome = '/home/candidate';

const pathOnBase = (path: string): string =>
  path.startsWith('/') ? path : `${candidateHome}/${path.replace(/^\.\//, '')}`;

/** Writes a lab's files to the user's home directory on the base host. */
export function writeFilesToBase(base: HostState, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    const segments = name.split('/');
    for (let i = 1; i < segments.length; i++)
      makeDirectory(base, pathOnBase(segments.slice(0, i).join('/')), { owner: 'candidate' });
    writeFile(base, pathOnBase(name), text, { owner: 'candidate' });
  }
}

/** `~` as the candidate user, and after `sudo -i`. */
export const homes = [candidateHome, '/root'];

/**
 * Returns a reader for answer files. A modified or new file in the working directory wins, then the home directory on
 * the base host, then the home directories on `taskHosts`, since a task's `~/NAME` can mean any of them.
 */
export function createAnswerFileReader(
  given: Readonly<Record<string, string>>,
  directory: (path: string) => string | undefined,
  base: HostState,
  taskHosts: readonly HostState[] = [],
): (path: string) => string | undefined {
  return (path) => {
    if (path.startsWith('/')) return readFile(base, path);
    const inHomes = [base, ...taskHosts].flatMap((host) =>
      homes.map((one) => readFile(host, `${one}/${path.replace(/^\.\//, '')}`)),
    );
    const copies = [directory(path), ...inHomes].filter((text) => text !== undefined);
    return (
      copies.find((text) => text !== given[path] && text.trim() !== '') ??
      copies.find((text) => text !== given[path]) ??
      copies[0]
    );
  };
}
