// Mounts that the user creates manually: tmpfs and bind mounts. They last until the host shuts down.
import type { Instant } from '#lib/sim/index.ts';
import { mountAt, mountsOf } from './mounts.ts';
import type { HostFile, HostState, MountEntry } from './state.ts';

/** Removes the files below a directory and returns them. */
function takeFilesBelow({ files }: HostState, directory: string): Record<string, HostFile> {
  const taken = Object.entries(files).filter(([path]) => path.startsWith(`${directory}/`));
  for (const [path] of taken) delete files[path];
  return Object.fromEntries(taken);
}

/** Mounts a tmpfs, which hides the directory's previous contents. */
export function mountTmpfs(host: HostState, mounted: MountEntry): void {
  if (!host.kernel) return;
  const beneath = takeFilesBelow(host, mounted.path);
  host.files[mounted.path] ??= { text: '', mode: 0o755, owner: 'root', directory: true };
  host.kernel.mounts = [...(host.kernel.mounts ?? []), { mounted, beneath }];
}

/** Bind-mounts `source` at `path`, so that changes are visible in both. */
export function bindMountDirectory(host: HostState, source: string, path: string, now: Instant): void {
  if (!host.kernel) return;
  const before = host.files[path];
  const outer = mountAt(mountsOf(host, now), source);
  const mounted = {
    ...outer,
    path,
    root: `${outer.root ?? ''}${outer.path === '/' ? source : source.slice(outer.path.length)}`,
  };
  host.kernel.mounts = [...(host.kernel.mounts ?? []), { mounted, beneath: before ? { [path]: before } : {} }];
  host.files[path] = { text: '', mode: 0o755, owner: 'root', link: source, bound: true };
}

/** Removes the most recent manual mount at the path. Returns false if there is none. */
export function unmount(host: HostState, path: string): boolean {
  const { kernel } = host;
  const last = kernel?.mounts?.findLast(({ mounted }) => mounted.path === path);
  if (!kernel || !last) return false;
  if (host.files[path]?.bound) host.files[path] = { text: '', mode: 0o755, owner: 'root', directory: true };
  else takeFilesBelow(host, path);
  Object.assign(host.files, last.beneath);
  kernel.mounts = kernel.mounts?.filter((one) => one !== last);
  return true;
}

export function unmountAll(host: HostState): void {
  for (const { mounted } of host.kernel?.mounts?.toReversed() ?? []) unmount(host, mounted.path);
}
