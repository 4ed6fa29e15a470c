// Runs kubectl or helm without displaying output to get their completions, using the shell's working directory and
// environment.

import { run as helm } from '#clients/helm/index.ts';
import { run as kubectl } from '#clients/kubectl/index.ts';
import type { Cluster } from '#cluster/index.ts';
import type { Transport } from '#kubernetes/client/index.ts';
import type { Shell } from '#linux/shell/index.ts';
import { runToCompletion } from '../scripts/driver.ts';

const programs = { helm, kubectl };

export const createCompletionRunner =
  (
    shell: Shell,
    cluster: Cluster,
    connect: (server: string) => Transport | undefined,
    runLabCommand?: (args: readonly string[]) => string,
  ) =>
  (program: keyof typeof programs | 'cka-lab', args: readonly string[]): string => {
    if (program === 'cka-lab') return runLabCommand?.(args) ?? '';
    let text = '';
    const { files, user } = shell.machine;
    const invocation = programs[program](args, {
      stdout: (more) => {
        text += more;
      },
      stderr: () => {},
      files: {
        readFile: (path) => shell.readFile(path),
        writeFile: () => {},
        readDir: (path) => files.names(shell.resolve(path)) ?? [],
        stat: (path) => {
          const found = files.stat(shell.resolve(path));
          if (!found) throw Object.assign(new Error(`stat ${path}: no such file or directory`), { code: 'ENOENT' });
          return found;
        },
        mkdir: () => {},
        remove: () => {},
      },
      env: shell.variables.environment(),
      cwd: shell.cwd,
      home: shell.machine.homeOf(user) ?? '/',
      user,
      terminal: false,
      connect,
      now: () => cluster.now,
    });
    runToCompletion(invocation, cluster, {}, { total: 60_000 });
    return text;
  };
