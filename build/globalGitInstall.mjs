// Works around an npm bug in `npm install -g GIT-URL`. npm clones the repository into a temporary directory and runs
// `npm install` there. That nested install inherits `--global`, so it replaces the package's global directory with a
// link to the clone. npm then runs `prepare` again, extracts the package through the link, and deletes the clone, which
// leaves a dangling link.
//
// The link also replaces the dependencies that npm has extracted. They are bundled, so nothing needs them, but the install
// script of esbuild then fails. package.json therefore lists esbuild as optional.
import { existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { basename, join } from 'node:path';

/**
 * During the second `prepare`, turns the link back into the empty directory that npm is about to extract the package
 * into.
 * @param {string} root
 */
export function restoreGlobalDirectory(root) {
  const {
    npm_config_global_prefix: prefix,
    npm_package_name: name,
    _PACOTE_NO_PREPARE_: isNestedInstall,
  } = process.env;
  if (!prefix || !name || isNestedInstall || !basename(root).startsWith('git-clone')) return;
  const target = join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', name);
  if (!lstatSync(target, { throwIfNoEntry: false })?.isSymbolicLink()) return;
  if (!existsSync(target) || realpathSync(target) !== realpathSync(root)) return;
  unlinkSync(target);
  mkdirSync(target);
}
