// The state of a new cluster before it has any API objects: its PKI, its hosts and an empty etcd.
import { emptyEtcd } from '#kubernetes/etcd/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { Release } from '#releases/index.ts';
import {
  addUserFiles,
  createBaseHost,
  createProfileHosts,
  createProfilePki,
  type ProfileName,
} from './profiles/index.ts';
import type { ClusterState } from './state.ts';

export interface ClusterOptions {
  profile: ProfileName;
  /** Defaults to the baseline release. */
  release?: Release | undefined;
  seed?: string;
  /** The cluster's creation time. */
  now: Instant;
}

export function createInitialState(profile: ProfileName, release: Release, seed: string, now: Instant): ClusterState {
  const pki = createProfilePki(seed, now, profile);
  const hosts = createProfileHosts(profile, release, pki, now);
  addUserFiles(hosts);
  return {
    profile,
    release: release.name,
    seed,
    sim: { now, seq: 0, agenda: [], sleeps: [] },
    etcd: emptyEtcd(),
    server: { generated: {} },
    pki,
    hosts,
    base: { ...createBaseHost(hosts, now), release: release.name },
    dispatched: 1,
    running: [],
    programs: '',
    compaction: { at: now, revision: 1 },
    recorded: {},
    autoscalers: {},
  };
}
