// Remote targets: a directory in a Git repository, such as `github.com/OWNER/NAME/DIRECTORY?ref=TAG`. The repository
// appears below a temporary path, as if it had been cloned, and each file is downloaded when it is read.
import { formatLimitNotice, isKnownSite } from '#lib/unsimulated/index.ts';
import type { KubectlEnvironment, KubectlFileSystem } from '../environment.ts';
import { CommandError } from '../errors.ts';

export const isRepository = (entry: string): boolean =>
  !entry.startsWith('/') &&
  /^(git::|ssh:\/\/|git@|(https?:\/\/)?github\.com[/:])|\.git(\/\/|\?|$)|\?(.*&)?(ref|version)=/.test(entry);

const cloneRoot = '/tmp/kustomize-clone';

interface RemoteTarget {
  host: string;
  /** `OWNER/NAME`. */
  repository: string;
  directory: string;
  ref: string;
}

function parseRemoteTarget(entry: string): RemoteTarget {
  const [address = ''] = entry.replace(/^(git::)?([a-z]+:\/\/)?(git@)?/, '').split('?');
  const [host = '', owner, name = '', ...path] = address.split(/[/:]+/).filter(Boolean);
  const ref = /[?&](?:ref|version)=([^&]+)/.exec(entry)?.[1] ?? 'HEAD';
  return { host, repository: `${owner ?? ''}/${name.replace(/\.git$/, '')}`, directory: path.join('/'), ref };
}

const rawFileUrl = ({ repository, ref }: RemoteTarget, path: string): string =>
  `https://raw.githubusercontent.com/${repository}/${ref}/${path}`;

/** The URL from which the kustomization file of a directory on GitHub is downloaded. */
export function kustomizationUrlOf(entry: string): string | undefined {
  const target = parseRemoteTarget(entry);
  if (target.host !== 'github.com') return undefined;
  return rawFileUrl(target, `${target.directory}/kustomization.yaml`.replace(/^\//, ''));
}

function withClone(
  files: KubectlFileSystem,
  root: string,
  read: (path: string) => string | undefined,
): KubectlFileSystem {
  const readRemote = (path: string): string => {
    const text = /\/(kustomization\.yml|Kustomization)$/.test(path) ? undefined : read(path.slice(root.length + 1));
    if (text === undefined) throw new Error(`open ${path}: no such file or directory`);
    return text;
  };
  const isRemote = (path: string): boolean => `${path}/`.startsWith(`${root}/`);
  return {
    ...files,
    readFile: (path) => (isRemote(path) ? readRemote(path) : files.readFile(path)),
    readBytes: (path, limit) =>
      isRemote(path)
        ? Buffer.from(readRemote(path))
        : (files.readBytes?.(path, limit) ?? Buffer.from(files.readFile(path))),
    stat(path) {
      if (!isRemote(path)) return files.stat(path);
      const isFile = /(\.ya?ml|\/Kustomization)$/.test(path);
      return { directory: !isFile, size: isFile ? readRemote(path).length : 0, mode: 0o755 };
    },
  };
}

/** Returns the path of a remote directory, and an environment in which that path exists. */
export function cloneRepository<Environment extends KubectlEnvironment>(
  environment: Environment,
  entry: string,
): { environment: Environment; path: string } {
  const target = parseRemoteTarget(entry);
  const { host, repository, directory, ref } = target;
  const downloaded = new Map<string, string | undefined>();
  const read = (path: string): string | undefined => {
    if (!downloaded.has(path)) {
      const response = environment.fetch?.(rawFileUrl(target, path));
      downloaded.set(path, response?.code === 200 ? response.text : undefined);
    }
    return downloaded.get(path);
  };
  if (host !== 'github.com' && isKnownSite(host))
    environment.noteLimit?.(formatLimitNotice(`cloning from ${host}`, 'Use a local directory.'));
  if (host !== 'github.com' || read(`${directory}/kustomization.yaml`.replace(/^\//, '')) === undefined) {
    const url = `https://${host}/${repository}`;
    throw new CommandError(
      `failed to run '/usr/bin/git fetch --depth=1 ${url} ${ref}': fatal: unable to access '${url}/': Could not resolve host: ${host}\n: exit status 128`,
    );
  }

  const root = `${cloneRoot}/${repository}`;
  return {
    environment: { ...environment, files: withClone(environment.files, root, read) },
    path: directory ? `${root}/${directory}` : root,
  };
}
