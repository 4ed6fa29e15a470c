// Locates the user's files, which are in the working directory on their computer or in their home directory on the base
// host.
import { readSaveTime } from '#cluster/homeFiles.ts';
import { type ClusterState, workHostOf } from '#cluster/state.ts';
import { fileAt, type HostState, makeDirectory, readFile, writeFile } from '#linux/host/index.ts';
import { givenFilesOf, type Lab, taskHosts } from '../labs/index.ts';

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

/** Reads a file in the working directory, unless it was modified after `until`, which is the computer's time. */
export type WorkFileReader = (path: string, until?: number) => string | undefined;

/** Without `host`, the copy is in the working directory. */
interface AnswerCopy {
  text: string;
  host?: string;
  path: string;
  /** Whether the host came with this copy, as with root's kubeconfig. */
  isOriginal?: boolean;
}

export interface AnswerFile extends AnswerCopy {
  /** Whether the user has written another copy with other content. */
  isAmbiguous: boolean;
}

interface HomeCopy extends AnswerCopy {
  at: number;
  /** By the computer's clock. */
  savedAt: number;
}

/** The copies in the home directories, from the newest to the oldest. The first host is the one that the user works on. */
function listHomeCopies(hosts: readonly HostState[], name: string): HomeCopy[] {
  const places = hosts.flatMap((host) => homes.map((home) => ({ host, path: `${home}/${name.replace(/^\.\//, '')}` })));
  const copies = places.flatMap(({ host, path }, i): HomeCopy[] => {
    const text = readFile(host, path);
    const file = fileAt(host, path);
    if (text === undefined || !file) return [];

    const copy = { text, host: host.name, path };
    // No program has written this copy. In the first place, `addUserFiles` has chosen it over the others.
    if (file.at === undefined && i === 0) return [{ ...copy, at: Number.MAX_SAFE_INTEGER, savedAt: 0 }];
    if (file.at === undefined) return [{ ...copy, at: 0, savedAt: 0, isOriginal: true }];
    return [{ ...copy, at: file.at, savedAt: readSaveTime(path, file) ?? Number.MAX_SAFE_INTEGER }];
  });
  return copies.sort((a, b) => b.at - a.at);
}

/**
 * Finds the copy of `~/NAME` that was written last: in the working directory, or in a home directory on the work host
 * or the task's hosts. A copy that is empty, or is still as the task gave it, does not hide another one.
 */
export function findAnswerFile(
  lab: Lab,
  state: ClusterState,
  directory: WorkFileReader,
  path: string,
): AnswerFile | undefined {
  const names = taskHosts(lab);
  const hosts = new Set([workHostOf(state), ...state.hosts.filter(({ name }) => names.includes(name))]);
  const inHomes = listHomeCopies([...hosts], path);
  const copies: AnswerCopy[] = [...inHomes];

  const text = directory(path);
  if (text !== undefined) {
    const older = inHomes.findIndex(({ savedAt }) => directory(path, savedAt) === undefined || savedAt === 0);
    copies.splice(older < 0 ? copies.length : older, 0, { text, path });
  }

  const given = givenFilesOf(lab)[path.replace(/^\.\//, '')];
  const written = copies.filter((copy) => copy.text !== given);
  const chosen = written.find((copy) => copy.text.trim() !== '') ?? written[0] ?? copies[0];
  return chosen && { ...chosen, isAmbiguous: written.some((copy) => !copy.isOriginal && copy.text !== chosen.text) };
}

/** An absolute path is on the work host. */
export const createAnswerFileReader =
  (lab: Lab, state: ClusterState, directory: WorkFileReader) =>
  (path: string): string | undefined =>
    path.startsWith('/') ? readFile(workHostOf(state), path) : findAnswerFile(lab, state, directory, path)?.text;
