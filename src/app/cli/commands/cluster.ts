// cka-lab cluster new: replaces the sandbox cluster with a new one.
import { type Command, Option } from 'commander';
import { listProfileHosts, profileNames, resolveProfile } from '#cluster/profiles/names.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { openUserLab } from '../../run/kubectl.ts';
import { resetCluster, type LabProfile } from '../../cluster/index.ts';
import { writeError, writeOut } from '../../system/stdio.ts';
import type { AddCommand } from './types.ts';
import { releaseOfProfile } from '#cluster/profiles/profile.ts';
import { getChosenRelease, getSandboxRelease, parseRelease } from '../../content/release.ts';
import { baselineRelease, currentRelease, selectableReleases } from '#releases/index.ts';

export const cluster: AddCommand = (program) => {
  program
    .command('cluster')
    .description('manage the sandbox cluster')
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
    .action(({ profile, kubernetes }: { profile: LabProfile; kubernetes?: string }, command: Command) => {
      const namedProfile = command.getOptionValueSource('profile') === 'default' ? undefined : profile;
      const release =
        kubernetes === undefined ? getSandboxRelease(namedProfile) : parseRelease(kubernetes, '--kubernetes');
      openSession().refuseWhenBusy();
      resetCluster(openUserLab(), profile, release);
      const { name } = releaseOfProfile(resolveProfile(profile, release));
      writeOut(`Created a new cluster with the ${profile} profile. Kubernetes version: ${name}.\n`);
      writeOut(`Hosts: ${['base', ...listProfileHosts(profile)].join(', ')}.\n`);
      if (kubernetes === undefined && release !== getChosenRelease())
        writeError(
          `cka-lab: a profile without a version selects Kubernetes ${release.name}. Add "--kubernetes current" to select ${currentRelease.name}.\n`,
        );
    });
};
