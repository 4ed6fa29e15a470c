// Test helper that runs helm and kubectl against a full cluster in simulated time, in a directory of files, and returns
// their output.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { adminKubeconfig } from '#app/cluster/index.ts';
import { createLabPathRedirect, createRealFileSystem } from '#app/run/files.ts';
import { run as helm } from '#clients/helm/index.ts';
import { type KubectlEnvironment, run as kubectl } from '#clients/kubectl/index.ts';
import { Cluster } from '#cluster/index.ts';
import { download } from '#kubernetes/addons/published.ts';
import { generousLimits, runToCompletion } from '#practice/terminal/scripts/driver.ts';
import { currentRelease } from '#releases/index.ts';
import { settledClusterState } from '../../initialClusters.ts';

const programs = { helm, kubectl };

const wordsOf = (line: string): string[] =>
  [...line.matchAll(/(?:'[^']*'|[^\s'])+/g)].map(([word]) => word.replaceAll("'", ''));

export class HelmTestSession {
  readonly home = mkdtempSync(join(tmpdir(), 'helm-'));
  readonly cluster: Cluster;

  constructor(files: Readonly<Record<string, string>> = {}) {
    const state = settledClusterState('standard', '2026-11-21T01:00:00Z');
    this.cluster = new Cluster(state);
    this.write({ ...files, 'lab/kubeconfig': adminKubeconfig(state) });
  }

  write(files: Readonly<Record<string, string>>): void {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.home, name)), { recursive: true });
      writeFileSync(join(this.home, name), text);
    }
  }

  leave(): void {
    rmSync(this.home, { recursive: true, force: true });
  }

  pass(seconds: number): void {
    this.cluster.advance(this.cluster.now + seconds * 1000);
  }

  /** Returns the output of `helm ...` or `kubectl ...`, followed by the exit status if it is nonzero. */
  type(line: string, env: Readonly<Record<string, string>> = {}): string {
    const [name, ...argv] = wordsOf(line);
    let screen = '';
    const show = (text: string): void => {
      screen += text;
    };
    const environment: KubectlEnvironment = {
      stdout: show,
      stderr: show,
      files: createRealFileSystem(this.home, createLabPathRedirect(this.home, join(this.home, 'lab'), env)),
      env,
      cwd: this.home,
      home: this.home,
      user: 'ada',
      version: currentRelease.kubectlBuild.gitVersion,
      terminal: false,
      connect: () => this.cluster.transport,
      fetch: download,
      now: () => this.cluster.now,
    };
    const status = runToCompletion(
      programs[name as keyof typeof programs](argv, environment),
      this.cluster,
      {
        edit: () => ({ text: '', path: '' }),
        input: () => '',
        line: () => undefined,
      },
      generousLimits,
    );
    return (status === 0 ? screen : `${screen}[${status}]\n`).replaceAll(this.home, '~');
  }
}
