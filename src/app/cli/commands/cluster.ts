// cka-lab cluster: replaces the sandbox cluster with a new one, or turns its placeholders on and off.
import { Argument, Option } from 'commander';
import { listProfileHosts, profileNames, resolveProfile } from '#cluster/profiles/names.ts';
import { releaseOfProfile } from '#cluster/profiles/profile.ts';
import { selectableReleases } from '#releases/index.ts';
import { confirmLoss } from '../../cluster/confirmLoss.ts';
import { type LabProfile, resetCluster } from '../../cluster/index.ts';
import { switchPlaceholders } from '../../cluster/placeholders.ts';
import { hasSandboxWork } from '../../cluster/sandboxWork.ts';
import { getChosenRelease, parseRelease } from '../../content/release.ts';
import { openUserLab } from '../../run/kubectl.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { labHome } from '../../system/home.ts';
import { writeOut } from '../../system/stdio.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

interface NewOptions {
  profile: LabProfile;
  kubernetes?: string;
  placeholders?: boolean;
}

const eraseQuestion = 'Your objects and files in the sandbox will be lost. Continue?';

const describePlaceholders = (isOn: boolean): string =>
  isOn
    ? 'Placeholders are on. An image that is not simulated runs as a generic web server.\n'
    : 'Placeholders are off. An image that is not simulated cannot be pulled.\n';

export const cluster: AddCommand = (program) => {
  const parent = program.command('cluster').description('manage the sandbox cluster');
  parent
    .command('new')
    .description('replace the sandbox cluster with a new one')
    .addOption(
      new Option('--profile <name>', 'type of cluster to create')
        .choices(profileNames)
        .env('CKA_LAB_PROFILE')
        .default('standard'),
    )
    .option(
      '--kubernetes <version>',
      `Kubernetes version: ${selectableReleases.map(({ name }) => name).join(', ')} or current (default: as in Settings, env: CKA_LAB_KUBERNETES)`,
    )
    .option('--placeholders', 'run a placeholder for each image that is not simulated')
    .addOption(createYesOption())
    .action(({ profile, kubernetes, placeholders }: NewOptions) => {
      const release = kubernetes === undefined ? getChosenRelease() : parseRelease(kubernetes, '--kubernetes');
      openSession().refuseWhenBusy();
      if (hasSandboxWork(labHome()) && !confirmLoss(eraseQuestion)) return;

      resetCluster(openUserLab(), profile, release, placeholders);

      const { name } = releaseOfProfile(resolveProfile(profile, release));
      writeOut(`Created a new cluster with the ${profile} profile. Kubernetes version: ${name}.\n`);
      writeOut(`Hosts: ${['base', ...listProfileHosts(profile)].join(', ')}.\n`);
      if (placeholders) writeOut(describePlaceholders(true));
    });
  parent
    .command('placeholders')
    .description('run a placeholder for each image that is not simulated')
    .addArgument(new Argument('[state]', 'the new setting (default: print the current one)').choices(['on', 'off']))
    .action((state?: 'on' | 'off') => writeOut(describePlaceholders(switchPlaceholders(openUserLab(), state))));
};
