// cka-lab stop: stops the current lab. On a real cluster, it deletes the resources that the lab created.

import { rulesOf } from '#practice/session/index.ts';
import {
  type ClusterSelection,
  isRealLabActive,
  openRealLabs,
  openServerOfLab,
  withKubectlErrors,
} from '../../remote/labs.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { writeOut } from '../../system/stdio.ts';
import { formatKeptResources, formatUserCreatedResources } from '../text/realClusterText.ts';
import { describeReplacedLab } from '../text/resultText.ts';
import { confirmDiscard } from './confirmDiscard.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

interface StopOptions extends ClusterSelection {
  keep?: boolean;
}

function stopOnRealCluster({ keep, ...target }: StopOptions): void {
  const { session, labs } = openRealLabs();
  if (!keep && !confirmDiscard(session)) return;

  const server = keep ? undefined : openServerOfLab(labs, target);
  const { lab, setupObjects } = labs.opened();
  if (server) {
    const remaining = withKubectlErrors(() => labs.remove(server, (text) => writeOut(`${text}\n`)));
    writeOut(`Stopped ${lab} and deleted the resources that it created.\n${formatUserCreatedResources(remaining)}`);
  } else {
    labs.forget();
    writeOut(`Stopped ${lab}. ${formatKeptResources(setupObjects)}`);
  }
}

export const stop: AddCommand = (program) => {
  program
    .command('stop')
    .description('stop the current lab or test and return to the sandbox cluster')
    .option('--kubeconfig <file>', 'stop the lab on the real cluster in this kubeconfig, and delete its resources')
    .option('--context <name>', 'context to use from the kubeconfig')
    .option('--keep', 'stop a lab on a real cluster without contacting the cluster or deleting its resources')
    .addOption(createYesOption())
    .action((options: StopOptions) => {
      if (options.kubeconfig !== undefined || options.keep || isRealLabActive()) return stopOnRealCluster(options);
      const session = openSession();
      if (!confirmDiscard(session)) return;

      const before = session.current();
      const { id } = session.stop();
      if (before && rulesOf(before).isGraded) writeOut(describeReplacedLab(session, before));
      writeOut(`Stopped ${id}. Switched to the sandbox cluster.\n`);
    });
};
