// Test helper that runs kubectl command lines against a full cluster in simulated time and returns their output.

import { type KubectlEnvironment, run } from '#clients/kubectl/index.ts';
import { Cluster } from '#cluster/index.ts';
import { generousLimits, runToCompletion } from '#practice/terminal/scripts/driver.ts';
import { currentRelease } from '#releases/index.ts';
import { settledClusterState } from '../../initialClusters.ts';

const adminConf = '/etc/kubernetes/admin.conf';

export interface KubectlTestTerminal {
  cluster: Cluster;
  pass(seconds: number): void;
  /** Runs a command and returns its output. `typed` holds the lines to enter at its prompts. */
  type(line: string, typed?: readonly string[]): string;
  /** Applies a manifest and advances the clock by 30 seconds. */
  apply(manifest: string): void;
}

const wordsOf = (line: string): string[] =>
  [...line.matchAll(/'([^']*)'|(\S+)/g)].map((match) => match[1] ?? match[2] ?? '');

/** Creates a kubectl session on a settled standard cluster. */
export function createKubectlTerminal(): KubectlTestTerminal {
  const cluster = new Cluster(settledClusterState('standard', '2026-11-21T01:00:00Z'));
  const kubeconfig =
    cluster.state.hosts.map((host) => host.files[adminConf]?.text).find((text) => text !== undefined) ?? '';
  const files: Record<string, string> = { [adminConf]: kubeconfig };

  function type(line: string, typed?: readonly string[]): string {
    let screen = '';
    const show = (text: string): void => {
      screen += text;
    };
    const read = (path: string): string => {
      const text = files[path];
      if (text === undefined)
        throw Object.assign(new Error(`open ${path}: no such file or directory`), { code: 'ENOENT' });
      return text;
    };
    const lines = [...(typed ?? [])];
    const environment: KubectlEnvironment = {
      stdout: show,
      stderr: show,
      files: {
        readFile: read,
        stat: (path) => ({ directory: false, size: read(path).length, mode: 0o644 }),
        readDir: () => [],
        writeFile: (path, text) => {
          files[path] = typeof text === 'string' ? text : String(text);
        },
        mkdir: () => {},
        remove: () => {},
      },
      env: { KUBECONFIG: adminConf },
      cwd: '/',
      home: '/root',
      user: 'root',
      version: currentRelease.kubectlBuild.gitVersion,
      terminal: typed !== undefined,
      connect: () => cluster.transport,
      now: () => cluster.now,
    };
    const answerLine = (): string | undefined => {
      const next = lines.shift();
      if (next !== undefined) show(`${next}\n`);
      return next;
    };
    const status = runToCompletion(
      run(wordsOf(line), environment),
      cluster,
      {
        edit: () => ({ text: '', path: '' }),
        input: () => lines.join('\n'),
        line: answerLine,
      },
      generousLimits,
    );
    cluster.settle();
    return status === 0 ? screen : `${screen}[${status}]\n`;
  }

  return {
    cluster,
    pass: (seconds) => cluster.advance(cluster.now + seconds * 1000),
    type,
    apply(manifest) {
      files['/manifest.yaml'] = manifest;
      type('apply -f /manifest.yaml');
      cluster.advance(cluster.now + 30_000);
    },
  };
}
