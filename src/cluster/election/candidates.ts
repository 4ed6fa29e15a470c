// Tracks the running instances of kube-scheduler and kube-controller-manager, and which instance of each is the leader.

import type { Credential } from '#kubernetes/client/index.ts';
import { loadCurrentContext } from '#kubernetes/client/kubeconfig.ts';
import { type LeaderElectionConfig, parseLeaderElectionFlags } from '#kubernetes/client/leaderElection.ts';
import { readSchedulerOptions } from '#kubernetes/scheduler/options.ts';
import { type Json, parseTime } from '#lib/json.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import { type Instant, seededUuid } from '#lib/sim/index.ts';
import {
  findCommandLine,
  findProgramByArgv,
  type HostState,
  type LeaderElectionCandidate,
  readFile,
} from '#linux/host/index.ts';
import type { EnqueueReconcile } from '../hostLifecycle.ts';
import { findRunningInstance, getProgramCommandLine, type RunningProgram } from '../profiles/programs.ts';

const leaderElectedPrograms = ['kube-controller-manager', 'kube-scheduler'] as const;
export type LeaderElectedProgram = (typeof leaderElectedPrograms)[number];
export const usesLeaderElection = (program: string): program is LeaderElectedProgram =>
  leaderElectedPrograms.some((each) => each === program);

/** The name of the simulation process that runs leader election. It has one key per candidate. */
export const leaderElectionProcessName = 'leader-election';
export const listCandidateKeys = (hosts: readonly HostState[]): string[] =>
  hosts.flatMap(({ name, candidates = {} }) => Object.keys(candidates).map((program) => `${program}/${name}`));

/** The delay between a program's start and its first Lease request, in milliseconds. */
const startupDelayMs = 800;

/** Whether the candidate holds the Lease and can renew it. */
const isLeading = ({ leads, refusedSince }: LeaderElectionCandidate): boolean =>
  leads !== undefined && refusedSince === undefined;

/** Returns the leader's host and arguments, or undefined if there is no leader. */
export function leaderOf(program: LeaderElectedProgram, hosts: readonly HostState[]): RunningProgram | undefined {
  for (const host of hosts) {
    const candidate = host.candidates?.[program];
    const found = candidate && isLeading(candidate) ? findCommandLine(host, program) : undefined;
    if (found) return { host, arguments: found };
  }
  return undefined;
}

/** Returns the current leader's API identity, taken from its client certificate. */
export function leaderCredentialOf(program: LeaderElectedProgram, hosts: readonly HostState[]): Credential {
  const user = (): LeaderElectionCandidate['user'] => leaderOf(program, hosts)?.host.candidates?.[program]?.user;
  return {
    kind: 'component',
    get user() {
      return user()?.name ?? `system:${program}`;
    },
    get groups() {
      return user()?.groups ?? [];
    },
  };
}

/** Lists all leaders in the form `kube-scheduler/controlplane`. */
export function listLeaderKeys(hosts: readonly HostState[]): string[] {
  const keys: string[] = [];
  for (const { name, candidates } of hosts)
    for (const program in candidates) {
      const candidate = candidates[program];
      if (candidate && isLeading(candidate)) keys.push(`${program}/${name}`);
    }
  return keys;
}

/** Returns the renewal interval of the leader with this holderIdentity, or undefined if it is not leading. */
export function leaderRenewInterval(holderIdentity: string, hosts: readonly HostState[]): number | undefined {
  for (const { candidates = {} } of hosts)
    for (const candidate of Object.values(candidates))
      if (candidate.identity === holderIdentity && isLeading(candidate)) return candidate.renewsEvery;
  return undefined;
}

function userFromCertificate(certificate: string): NonNullable<LeaderElectionCandidate['user']> {
  try {
    const { subject } = parseCertificate(certificate);
    return { name: subject.CN, groups: [...subject.O] };
  } catch {
    return { name: '', groups: [] };
  }
}

/** Returns a program's kubeconfig path and election settings. The scheduler can also have them in its configuration file. */
export function readCandidateOptions(
  program: LeaderElectedProgram,
  running: RunningProgram,
): { kubeconfig: string | undefined; election: LeaderElectionConfig | undefined } {
  if (program === 'kube-scheduler') return readSchedulerOptions(getProgramCommandLine<typeof program>(running));
  const flags = getProgramCommandLine<typeof program>(running);
  return { kubeconfig: flags.text('kubeconfig'), election: parseLeaderElectionFlags(program, flags) };
}

function createCandidate(
  { host, arguments: argv }: RunningProgram,
  program: LeaderElectedProgram,
  now: Instant,
): LeaderElectionCandidate {
  const { run } = findProgramByArgv(host, argv) ?? {};
  const { kubeconfig, election } = readCandidateOptions(program, { host, arguments: argv });
  // A component in a container has read its files through its volume mounts.
  const access = loadCurrentContext(kubeconfig, (path) => run?.past?.read?.[path] ?? readFile(host, path));
  const { server = '', authority, isInsecure, certificate, token } = access ?? {};
  return {
    ...(run ? { run: run.id } : {}),
    identity: `${host.name}_${seededUuid('leader', program, host.name, run?.id ?? String(now))}`,
    startedAt: run ? run.startedAt + startupDelayMs : now,
    renewsEvery: election?.retryPeriod ?? 0,
    ...(certificate ? { user: userFromCertificate(certificate) } : {}),
    ...(access
      ? {
          access: {
            server,
            ...(authority ? { authority } : {}),
            ...(isInsecure ? { isInsecure } : {}),
            ...(certificate ? { certificate } : {}),
            ...(token ? { token } : {}),
          },
        }
      : {}),
  };
}

/**
 * Migrates clusters saved before leader election was simulated: the first running instance becomes the holder named in
 * the Lease.
 */
export function adoptLeaders(
  hosts: readonly HostState[],
  leaseOf: (program: LeaderElectedProgram) => Json | undefined,
  now: Instant,
): void {
  if (hosts.some(({ candidates }) => candidates)) return;
  for (const program of leaderElectedPrograms) {
    const running = findRunningInstance(program, hosts);
    const { holderIdentity, acquireTime, leaseTransitions = 0 } = leaseOf(program)?.spec ?? {};
    if (!running || !holderIdentity) continue;
    const candidate = {
      ...createCandidate(running, program, now),
      identity: holderIdentity,
      leads: parseTime(acquireTime),
      transitions: leaseTransitions,
    };
    running.host.candidates = { ...running.host.candidates, [program]: candidate };
  }
}

/** The argv with which each candidate was last seen. Every start creates a new array. */
const lastSeenArgv = new WeakMap<LeaderElectionCandidate, readonly string[]>();

/**
 * Updates the candidates for programs that started or exited since the last call. `onExit` is called before a candidate
 * is removed.
 */
export function syncElectionCandidates(
  hosts: readonly HostState[],
  now: Instant,
  enqueue: EnqueueReconcile,
  onExit: (host: HostState, program: LeaderElectedProgram, candidate: LeaderElectionCandidate) => void,
): void {
  for (const host of hosts) {
    for (const program of leaderElectedPrograms) {
      const argv = findCommandLine(host, program);
      const known = host.candidates?.[program];
      if (known ? argv && lastSeenArgv.get(known) === argv : !argv) continue;
      const isSame = argv && known && findProgramByArgv(host, argv)?.run?.id === known.run;
      if (known && !isSame) {
        onExit(host, program, known);
        delete host.candidates?.[program];
      }
      if (!argv) continue;
      const candidate = isSame ? known : createCandidate({ host, arguments: argv }, program, now);
      if (!isSame) enqueue(leaderElectionProcessName, `${program}/${host.name}`, candidate.startedAt);
      host.candidates = { ...host.candidates, [program]: candidate };
      lastSeenArgv.set(candidate, argv);
    }
  }
}
