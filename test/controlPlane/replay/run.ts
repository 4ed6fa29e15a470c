// Implements `npm run replay`. options.ts has its usage.
import { errorMessage } from '#lib/errors.ts';
import { ClusterLostError, DisposableCluster } from './cluster.ts';
import { listReplayItems, type ReplayItem } from './items.ts';
import { parseReplayOptions, type ReplayOptions, usage } from './options.ts';
import { readResults } from './results.ts';
import { ReplayScheduler } from './scheduler.ts';

function selectItems({ ids, results }: ReplayOptions): ReplayItem[] {
  const items = listReplayItems();
  const known = readResults(results);
  const isRunnable = ({ id }: ReplayItem): boolean => known.get(id)?.verdict !== 'not run';
  if (ids.length === 0) return items.filter(isRunnable);
  return ids.flatMap((name) => {
    const isPrefix = name.endsWith('*');
    const found = items.filter(({ id }) => (isPrefix ? id.startsWith(name.slice(0, -1)) : id === name));
    if (found.length === 0) throw new Error(`No lab, goal or fault has the ID ${name}.`);
    return isPrefix ? found.filter(isRunnable) : found;
  });
}

async function main(args: string[]): Promise<number> {
  if (args.length === 0 || args.includes('--help')) {
    console.log(usage);
    return args.length === 0 ? 2 : 0;
  }
  try {
    const options = parseReplayOptions(args);
    const items = selectItems(options);
    const cluster = await DisposableCluster.open(options);
    console.log(`Kubernetes v${cluster.initial.versions.k8s_version} on ${cluster.initial.nodeNames.join(', ')}`);
    void cluster.provisionVolumes();
    return await new ReplayScheduler(options, items, cluster).run();
  } catch (error) {
    const isLost = error instanceof ClusterLostError;
    console.error(`${errorMessage(error)}${isLost ? ' Create a new cluster, and run the command again.' : ''}`);
    return isLost ? 3 : 2;
  }
}

for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));
process.exit(await main(process.argv.slice(2)));
