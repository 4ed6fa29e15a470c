// The shell for an editor that is open on a simulated host's files. Vim's `:!`, `:r !`, filters and `:shell` run on
// that host.
import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { openLab } from '../cluster/index.ts';
import { withLease } from '../cluster/lease.ts';
import { FileMirror } from '../editor/mirror.ts';
import { withSlashes } from '../editor/names.ts';
import { syncMirror } from '../editor/recovery.ts';
import { readSession } from '../editor/session.ts';
import { readEditorCommand } from '../editor/vimShell.ts';
import { writeError, writeOut } from '../system/stdio.ts';
import { stdioWindow } from '../system/terminalWindow.ts';
import { InteractiveShell } from './terminal.ts';

/** Variables that each shell sets itself. */
const shellManagedVariables = new Set(['PWD', 'OLDPWD', 'SHLVL', '_']);

/** Runs the `-c` command. Without `-c`, passes the shell to `interact`. */
export async function runEditorShell(
  directory: string,
  args: readonly string[],
  interact: (shell: InteractiveShell) => Promise<void>,
): Promise<number> {
  const mirror = FileMirror.open(directory);
  const session = readSession(directory);
  const { lab, clusterId, host, user, env } = session;
  const lease = openLab(lab);
  if (withLease(lease, () => lease.clusterId) !== clusterId)
    throw new Error('the cluster was replaced in another window');

  const root = realpathSync(mirror.root);
  const here = resolve(process.cwd());
  const cwd = here.startsWith(root) ? withSlashes(here.slice(root.length)) || '/' : '/';
  const shell = new InteractiveShell(lease, { shells: [{ host, user, cwd, history: [] }] }, () => {});
  const line = readEditorCommand(mirror, args);

  // Sync before and after the command, so that the command and the editor see each other's writes.
  for (const warning of withLease(lease, () => syncMirror(lease, mirror, session, 'paused')))
    writeError(`${warning}\n`);
  try {
    if (line === undefined) {
      await interact(shell);
      return 0;
    }
    const variables = Object.entries(env).filter(([name]) => !shellManagedVariables.has(name));
    return await shell.script(
      `export ${variables.map(([name, value]) => `${name}=${singleQuoted(value)}`).join(' ')}; ${line}`,
      { out: writeOut, err: writeError },
      stdioWindow,
      { line },
    );
  } finally {
    shell.withFiles((files) => lease.clusterId === clusterId && mirror.refresh(files));
  }
}
