// cka-lab cluster: replaces the sandbox cluster with a new one, or turns its placeholders on and off.
import { Argument, type Command, Option } from 'commander';
import { listProfileHosts, profileNames, resolveProfile } from '#cluster/profiles/names.ts';
import { releaseOfProfile } from '#cluster/profiles/profile.ts';
import { baselineRelease, currentRelease, selectableReleases } from '#releases/index.ts';
import { type LabProfile, resetCluster } from '../../cluster/index.ts';
import { switchPlaceholders } from '../../cluster/placeholders.ts';
import { getChosenRelease, getSandboxRelease, parseRelease } from '../../content/release.ts';
import { openUserLab } from '../../run/kubectl.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { writeError, writeOut } from '../../system/stdio.ts';
import type { AddCommand } from './types.ts';

interface NewOptions {
  profile: LabProfile;
  kubernetes?: string;
  placeholders?: boolean;
}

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
      `Kubernetes version: ${selectableReleases.map(({ name }) => name).join(', ')} or current (default: current, but ${baselineRelease.name} with a profile, env: CKA_LAB_KUBERNETES)`,
    )
    .option('--placeholders', 'run a placeholder for each image that is not simulated')
    .action(({ profile, kubernetes, placeholders }: NewOptions, command: Command) => {
      const namedProfile = command.getOptionValueSource('profile') === 'default' ? undefined : profile;
      const release =
        kubernetes === undefined ? getSandboxRelease(namedProfile) : parseRelease(kubernetes, '--kubernetes');
      openSession().refuseWhenBusy();
      resetCluster(openUserLab(), profile, release, placeholders);

      const { name } = releaseOfProfile(resolveProfile(profile, release));
      writeOut(`Created a new cluster with the ${profile} profile. Kubernetes version: ${name}.\n`);
      writeOut(`Hosts: ${['base', ...listProfileHosts(profile)].join(', ')}.\n`);
      if (placeholders) writeOut(describePlaceholders(true));
      if (kubernetes === undefined && release !== getChosenRelease())
        writeError(
          `cka-lab: a profile without a version selects Kubernetes ${release.name}. Add "--kubernetes current" to select ${currentRelease.name}.\n`,
        );
    });
  parent
    .command('placeholders')
    .description('run a placeholder for each image that is not simulated')
    .addArgument(new Argument('[state]', 'the new setting (default: print the current one)').choices(['on', 'off']))
    .action((state?: 'on' | 'off') => writeOut(describePlaceholders(switchPlaceholders(openUserLab(), state))));
};
