// The files that bash reads when a user logs in or opens a shell on a host.
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { listDirectory } from '#linux/host/index.ts';
import { getUserAccount, type HostMachine } from './commandEnvironment.ts';

/**
 * Returns the commands that load the user's startup files. A login shell also reads ~/.bashrc, as it does through
 * Debian's default ~/.profile. Unmodified system files are skipped, because a new shell's environment already covers
 * them.
 */
export function startupScript({ host, user }: HostMachine, isLogin: boolean): string {
  const { home } = getUserAccount(user, host);
  const existing = (paths: readonly string[]): string[] => paths.filter((path) => host.files[path] !== undefined);
  const source = (paths: readonly string[]): string[] => existing(paths).map((path) => `. ${singleQuoted(path)}`);
  const rc = source(['/etc/bash.bashrc', `${home}/.bashrc`]);
  if (!isLogin) return rc.join('\n');

  const environment = source(['/etc/environment']).map((command) => `set -a; ${command}; set +a`);
  const dropIns = (listDirectory(host, '/etc/profile.d') ?? [])
    .filter((name) => name.endsWith('.sh'))
    .map((name) => `/etc/profile.d/${name}`);

  // bash reads only the first of these that exists.
  const profile = existing(['.bash_profile', '.bash_login', '.profile'].map((name) => `${home}/${name}`)).slice(0, 1);
  return [...environment, ...source(['/etc/profile', ...dropIns]), ...rc, ...source(profile)].join('\n');
}
