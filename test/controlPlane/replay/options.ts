// The command line of `npm run replay`.
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { resultsFile } from './results.ts';

export const usage = `Usage: npm run replay -- --kubeconfig FILE --node-command COMMAND --destroy-cluster [OPTION...] [ID...]

Runs the setup and the solution of labs, goals (gen-rbac/audit) and faults (fault/max-pods) on a disposable kubeadm
cluster, and updates their lines in ${resultsFile}. Without IDs, it runs all items but those
that are marked "not run" because they need something. An ID that ends with * is a prefix.

  --kubeconfig FILE       an administrator's kubeconfig
  --node-command COMMAND  runs "COMMAND NODE PROGRAM ARGUMENT..." as root on a node, such as "docker exec -i"
  --destroy-cluster       confirms that the cluster and its nodes may be destroyed
  --tools DIRECTORY       programs to install on the nodes, such as yq. crictl, etcdutl and strings have stand-ins
  --progress DIRECTORY    where the transcripts are saved. Items that have one are skipped, so a run resumes, and runs
                          on several clusters share the work (default: node_modules/.cache/replay-progress)
  --results FILE          the file to update
  --jobs NUMBER           how many independent items run at once (default: 3)
  --max-sleep SECONDS     shortens longer waits of a setup (default: 60)

The nodes must be named controlplane, node01 and node02, and reach each other with ssh. A complete run needs two
clusters: one with only the first, which skips the items about worker nodes, and one with all three, which skips those
of the profile "solo".

Exit status: 0 if all items are the same, 1 if some differ, 2 for an error, and 3 if the run needs a new cluster.`;

export interface ReplayOptions {
  kubeconfig: string;
  nodeCommand: string;
  tools: string | undefined;
  progress: string;
  results: string;
  jobs: number;
  maxSleep: number;
  ids: string[];
}

function parsePositive(flag: string, text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new Error(`${flag} must be a positive integer.`);
  return Number(text);
}

/** Never falls back to `KUBECONFIG`, which may name a cluster that is in use. */
export function parseReplayOptions(args: string[]): ReplayOptions {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      kubeconfig: { type: 'string' },
      'node-command': { type: 'string' },
      'destroy-cluster': { type: 'boolean' },
      tools: { type: 'string' },
      progress: { type: 'string' },
      results: { type: 'string' },
      jobs: { type: 'string' },
      'max-sleep': { type: 'string' },
    },
  });
  const { kubeconfig, 'node-command': nodeCommand } = values;
  if (!kubeconfig || !nodeCommand) throw new Error('--kubeconfig and --node-command are required.');
  if (!values['destroy-cluster'])
    throw new Error('The replay deletes objects and breaks nodes. Confirm this with --destroy-cluster.');
  return {
    kubeconfig: resolve(kubeconfig),
    nodeCommand,
    tools: values.tools,
    progress: values.progress ?? 'node_modules/.cache/replay-progress',
    results: values.results ?? resultsFile,
    jobs: parsePositive('--jobs', values.jobs ?? '3'),
    maxSleep: parsePositive('--max-sleep', values['max-sleep'] ?? '60'),
    ids: positionals,
  };
}
