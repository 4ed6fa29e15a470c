// Constructors for entries in a host's file system.
import type { HostFile, HostState } from '#linux/host/index.ts';

export type HostFileMap = HostState['files'];

export const createFileEntry = (text: string, mode = 0o644, owner = 'root'): HostFile => ({ text, mode, owner });
export const createDirectoryEntry = (mode = 0o755, owner = 'root'): HostFile => ({
  text: '',
  mode,
  owner,
  directory: true,
});

/** A file that only root can read, for keys, kubeconfigs and manifests. */
export const createPrivateFile = (text: string): HostFile => createFileEntry(text, 0o600);
