// Locates the user's home directory and the lab home, where cka-lab stores its files.
import { homedir, userInfo } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { tryOr } from '#lib/errors.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** Returns the current user account, or undefined if the UID has no passwd entry, as in many containers. */
export function currentAccount(): { username: string; homedir: string } | undefined {
  return tryOr(() => userInfo(), undefined);
}

/**
 * Returns the user's home directory. Falls back to the account's if HOME is unset, empty or relative, as it is for some
 * services.
 */
export function userHomeDirectory(): string {
  const { HOME = '' } = process.env;
  if (isAbsolute(HOME)) return HOME;
  return process.platform === 'win32' ? homedir() : (currentAccount()?.homedir ?? '/');
}

/** Returns `$CKA_LAB_HOME`, or by default a directory in the platform's application data location. */
export function labHome(
  env: Environment = process.env,
  platform: NodeJS.Platform = process.platform,
  home: string = userHomeDirectory(),
): string {
  if (env.CKA_LAB_HOME) return env.CKA_LAB_HOME;
  if (platform === 'win32') return join(env.LOCALAPPDATA ?? join(home, 'AppData', 'Local'), 'cka-lab');
  if (platform === 'darwin') return join(home, 'Library', 'Application Support', 'cka-lab');
  // A relative path counts as unset (XDG Base Directory Specification). Otherwise the lab home would depend on the
  // working directory.
  const data = env.XDG_DATA_HOME && isAbsolute(env.XDG_DATA_HOME) ? env.XDG_DATA_HOME : join(home, '.local', 'share');
  return join(data, 'cka-lab');
}
