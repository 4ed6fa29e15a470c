// The options of a kube-scheduler process that come from its flags or its configuration file.

import type { ProgramCommandLine } from '../client/index.ts';
import { type LeaderElectionConfig, parseLeaderElectionFlags } from '../client/leaderElection.ts';
import { tryLoad } from '../componentconfig/errors.ts';
import { decodeSchedulerConfig } from '../componentconfig/scheduler.ts';

export interface SchedulerOptions {
  kubeconfig: string | undefined;
  /** Undefined if leader election is turned off. */
  election: LeaderElectionConfig | undefined;
  /** It runs beside the cluster's scheduler: it neither competes for its Lease nor has its name. */
  isAdditional: boolean;
}

/** With a configuration file, --kubeconfig is ignored, but the leader election flags override their fields. */
export function readSchedulerOptions(flags: ProgramCommandLine<'kube-scheduler'>): SchedulerOptions {
  const text = flags.file('config');
  const config = text === undefined ? undefined : tryLoad(() => decodeSchedulerConfig(text)).value;
  const election = parseLeaderElectionFlags('kube-scheduler', flags, config?.leaderElection);
  const names = config?.profiles?.map(({ schedulerName = 'default-scheduler' }) => schedulerName) ?? [];
  const hasDefaultLease = election?.lock.namespace === 'kube-system' && election.lock.name === 'kube-scheduler';
  return {
    kubeconfig: flags.text('config') ? config?.clientConnection?.kubeconfig : flags.text('kubeconfig'),
    election,
    isAdditional: !hasDefaultLease && names.length > 0 && !names.includes('default-scheduler'),
  };
}
