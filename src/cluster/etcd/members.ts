// The lifecycle of etcd members. Each opens its data directory on start. Once members of one cluster reach a quorum,
// they share a single database, ClusterState.etcd. Until then, each waits with its local data.

import { encodeStoredValue } from '#kubernetes/apiserver/storedBytes.ts';
import { type EtcdState, emptyEtcd } from '#kubernetes/etcd/index.ts';
import {
  byId,
  type EtcdMembership,
  memberId,
  newMembership,
  parseInitialCluster,
  quorumOf,
  votersOf,
} from '#kubernetes/etcd/membership.ts';
import { databaseSize } from '#kubernetes/etcd/server/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import { type AtLeast, hasAtLeast } from '#lib/tuples.ts';
import type { EtcdId, EtcdMemberInfo } from '#lib/wire/etcd.ts';
import {
  findCommandLine,
  type HostState,
  parseDatabaseFile,
  readFile,
  serializeDatabaseFile,
} from '#linux/host/index.ts';
import type { EnqueueReconcile } from '../hostLifecycle.ts';
import { commandLineFor, listRunningInstances } from '../profiles/programs.ts';
import { type ActiveEtcdMember, allMachines, type ClusterState, type EtcdDataDirectories } from '../state.ts';
import { copyEtcdState } from './copy.ts';
import {
  databasePath,
  inspectRunningEtcd,
  listOpenDatabases,
  type RunningEtcd,
  readDatabaseFile,
  writeDataDirectory,
} from './directories.ts';
import { databaseImageName, type EtcdDatabaseImages, pruneUnreferencedImages, saveDatabaseImage } from './images.ts';
import {
  discoveryFailedExit,
  emptyDatabaseExit,
  invalidDatabase,
  memberRemovedExit,
  raftLogLostExit,
  terminateEtcdMember,
} from './memberExits.ts';
import { updatePeerLogs } from './peerLog.ts';
import { reportRestoreUnderApiServer } from './restoreNotice.ts';

const advertised = ({ commandLine }: RunningEtcd): string[] =>
  commandLine.list('initial-advertise-peer-urls', 'http://localhost:2380');
const nameOf = ({ commandLine }: RunningEtcd): string => commandLine.text('name') ?? 'default';
const tokenOf = ({ commandLine }: RunningEtcd): string => commandLine.text('initial-cluster-token') ?? 'etcd-cluster';
const clusterOf = (running: RunningEtcd): string =>
  running.commandLine.text('initial-cluster') ?? `${nameOf(running)}=${advertised(running)[0]}`;
const startOf = ({ run }: RunningEtcd): Instant => run?.startedAt ?? 0;
const sharesURL = (urls: readonly string[], member: EtcdMemberInfo): boolean =>
  member.peerURLs.some((url) => urls.includes(url));

/**
 * Builds the initial membership from the first members seen: the first one founded the cluster and the others joined
 * it.
 */
function initialMembership([first, ...others]: AtLeast<RunningEtcd, 1>): EtcdMembership {
  const { cluster, members } = newMembership(`${nameOf(first)}=${advertised(first)[0]}`, tokenOf(first));
  const joined = others.map(
    (each, i): EtcdMemberInfo => ({ ID: memberId(advertised(each), tokenOf(each), i + 1), peerURLs: advertised(each) }),
  );
  return { cluster, members: [...members, ...joined].sort(byId), removed: [] };
}

/** Loads a database file and determines the member's identity and cluster. */
function readDatabase(
  closed: EtcdDatabaseImages,
  running: RunningEtcd,
  text: string,
): { own: EtcdMemberInfo; etcd: EtcdState } | undefined {
  const kept = closed[databaseImageName(text)];
  if (!kept) return undefined;

  const etcd = copyEtcdState(kept);
  const { restored, member } = parseDatabaseFile(text) ?? {};
  if (restored) {
    etcd.membership = newMembership(restored.initialCluster, restored.token);
    if (restored.bump > 0)
      Object.assign(etcd, {
        revision: etcd.revision + restored.bump,
        compacted: etcd.revision + restored.bump,
        events: [],
      });
  }

  etcd.membership ??= newMembership(clusterOf(running), tokenOf(running));
  const { members } = etcd.membership;
  const own =
    members.find(({ ID }) => ID === member) ??
    members.find(({ name }) => name === (restored?.name ?? nameOf(running))) ??
    (members[0] as EtcdMemberInfo);
  if (running.commandLine.isOn('force-new-cluster', false)) etcd.membership = { ...etcd.membership, members: [own] };
  return { own, etcd };
}

/** bbolt grows its file by this many bytes at a time. */
const fileSize = 16_801_792;
/** The placeholder content of a running member's database file until it is read. */
const liveDatabasePlaceholder = serializeDatabaseFile({
  bytes: fileSize,
  name: '',
  size: 0,
  hash: 0,
  revision: 0,
  keys: 0,
  historyHash: 0,
  compacted: 0,
});

/**
 * Returns the path of the database file that a member has open. The file can have been moved, and another one can be in
 * its place. etcd does not repair a file that was overwritten while it ran.
 */
function findOpenDatabase(
  host: HostState,
  { id, directory, marksFile }: ActiveEtcdMember,
  images: EtcdDatabaseImages,
): string | undefined {
  if (directory === undefined) return undefined;

  const path = marksFile ? listOpenDatabases(host)[0] : databasePath(directory);
  const text = path && readFile(host, path);
  if (!text) return undefined;

  const isOwn =
    text === liveDatabasePlaceholder || parseDatabaseFile(text)?.member === id || Object.hasOwn(images, text);
  return isOwn ? path : undefined;
}

class Members {
  private readonly data: EtcdDataDirectories;
  readonly open: Record<string, ActiveEtcdMember>;

  constructor(
    private readonly state: ClusterState,
    private readonly enqueue: EnqueueReconcile,
  ) {
    this.data = state.data ??= { closed: {} };
    this.open = this.data.members ??= {};
  }

  private get now(): Instant {
    return this.state.sim.now;
  }

  /** Makes the first members seen the owners of the existing database. */
  adopt(running: AtLeast<RunningEtcd, 1>): void {
    const membership = this.state.etcd.membership ?? initialMembership(running);
    this.state.etcd.membership = membership;
    for (const each of running)
      this.join(
        each,
        membership.members.find((member) => sharesURL(advertised(each), member)) ??
          (membership.members[0] as EtcdMemberInfo),
      );
    // The founding member is the leader.
    const [first] = running;
    setEtcdLeader(this.state, (this.open[first.host.name] as ActiveEtcdMember).id);
  }

  /** Adds the member to the live database. */
  private join(running: RunningEtcd, { ID }: EtcdMemberInfo): void {
    this.enter(running, ID, this.state.etcd, { since: this.now });
    if (running.directory !== undefined)
      writeDataDirectory(running.host, running.directory, liveDatabasePlaceholder, startOf(running));
  }

  private enter(
    running: RunningEtcd,
    id: EtcdId,
    { membership }: EtcdState,
    startup: Pick<ActiveEtcdMember, 'since' | 'waitsWith'>,
  ): void {
    const { directory } = running;
    this.open[running.host.name] = {
      startedAt: startOf(running),
      id,
      cluster: membership?.cluster ?? '',
      ...(directory === undefined ? {} : { directory, marksFile: true }),
      ...startup,
    };
  }

  /** Saves an image of the live database and returns the content of the member's database file. */
  image(member: EtcdId): string {
    return saveDatabaseImage(this.data.closed, this.state.etcd, { bytes: fileSize, member });
  }

  /** Registers a member that has local data and is waiting for a quorum. */
  private wait(running: RunningEtcd, { ID }: EtcdMemberInfo, etcd: EtcdState): void {
    const text = saveDatabaseImage(this.data.closed, etcd, { bytes: fileSize, member: ID });
    if (running.directory !== undefined) writeDataDirectory(running.host, running.directory, text, startOf(running));
    this.enter(running, ID, etcd, { waitsWith: databaseImageName(text) });
  }

  start(running: RunningEtcd): void {
    const { data } = this;
    const text = readDatabaseFile(running);
    const found = text === undefined ? undefined : readDatabase(data.closed, running, text);
    if (found) this.wait(running, found.own, found.etcd);
    else if (text !== undefined && !parseDatabaseFile(text))
      terminateEtcdMember(running, text === '' ? emptyDatabaseExit : invalidDatabase, this.now, this.enqueue);
    else this.startEmpty(running);
  }

  /**
   * Starts a member with no data. It either joins under the identity that the cluster has for it or bootstraps a new
   * cluster.
   */
  private startEmpty(running: RunningEtcd): void {
    const { state, data, now, enqueue } = this;
    const isReached = Object.values(this.open).some(({ since }) => since !== undefined);
    const membership = isReached ? state.etcd.membership : undefined;
    const known = membership?.members.find((member) => sharesURL(advertised(running), member));
    // A sitting leader remembers each member's log position, so an emptied member panics. A newly elected leader probes
    // first.
    if (known?.name !== undefined && data.leader !== undefined)
      terminateEtcdMember(running, raftLogLostExit(state.etcd), now, enqueue);
    else if (running.commandLine.text('initial-cluster-state') !== 'existing') {
      const etcd = { ...emptyEtcd(), membership: newMembership(clusterOf(running), tokenOf(running)) };
      this.wait(running, etcd.membership.members.find(({ name }) => name === nameOf(running)) as EtcdMemberInfo, etcd);
    } else if (known && parseInitialCluster(clusterOf(running)).size === membership?.members.length)
      this.join(running, known);
    else terminateEtcdMember(running, discoveryFailedExit(membership), now, enqueue);
  }

  /** Writes an exited member's database to the file that it had open, unless that has been removed or damaged. */
  close(hostName: string): void {
    const member = this.open[hostName] as ActiveEtcdMember;
    delete this.open[hostName];
    if (member.since === undefined) return;

    const text = this.image(member.id);
    if (Object.values(this.open).every((other) => other.since === undefined)) this.data.last = databaseImageName(text);

    const host = this.state.hosts.find(({ name }) => name === hostName);
    const path = host && findOpenDatabase(host, member, this.data.closed);
    if (path) host.files[path] = { text, mode: 0o600, owner: 'root', at: this.now };
  }

  /** Checks for a quorum and elects a leader. Returns true if the live database was replaced by a different one. */
  updateMembers(running: readonly RunningEtcd[]): boolean {
    const { state, data, now, open } = this;
    // If there are several etcd clusters, the one on an API server's host becomes the live one.
    const first =
      running.find(({ host }) => open[host.name] && findCommandLine(host, 'kube-apiserver')) ??
      running.find(({ host }) => open[host.name]);
    const cluster = first && open[first.host.name]?.cluster;
    const group = Object.values(open).filter((member) => member.cluster === cluster);
    const isInUse = state.etcd.membership?.cluster === cluster && group.some(({ since }) => since !== undefined);
    const newest = isInUse
      ? undefined
      : group
          .flatMap(({ waitsWith = '' }) => waitsWith)
          .sort((a, b) => (data.closed[b]?.revision ?? 0) - (data.closed[a]?.revision ?? 0))[0];
    const membership = (newest === undefined ? state.etcd : data.closed[newest])?.membership;
    const voters = membership ? votersOf(membership).filter(({ ID }) => group.some(({ id }) => id === ID)) : [];
    if (!membership || voters.length < quorumOf(membership)) {
      delete data.leader;
      return false;
    }

    const isReplaced = newest !== undefined && newest !== data.last;
    if (isReplaced) state.etcd = copyEtcdState(data.closed[newest] as EtcdState);
    for (const member of group) {
      delete member.waitsWith;
      member.since ??= now;
    }

    this.forget();
    state.etcd.membership = {
      ...membership,
      members: membership.members.map((member) => ({ ...member, ...this.publishedAttributes(running, member) })),
    };

    if (!voters.some(({ ID }) => ID === data.leader)) setEtcdLeader(state, (voters[0] as EtcdMemberInfo).ID);
    return isReplaced;
  }

  /** Prunes unreferenced images. The files of live members do not count as references. */
  forget(): void {
    const { data, open, state } = this;
    const files = state.hosts.flatMap((host) => {
      const member = open[host.name];
      const path = member?.since !== undefined && findOpenDatabase(host, member, data.closed);
      return path ? `${host.name}:${path}` : [];
    });
    pruneUnreferencedImages(data.closed, allMachines(state), {
      files,
      names: Object.values(open).map(({ waitsWith }) => waitsWith),
    });
  }

  /** The name and client URLs that a member publishes after it joins. */
  private publishedAttributes(running: readonly RunningEtcd[], { ID }: EtcdMemberInfo): Partial<EtcdMemberInfo> {
    const own = running.find(({ host }) => this.open[host.name]?.id === ID);
    return own
      ? { name: nameOf(own), clientURLs: own.commandLine.list('advertise-client-urls', 'http://localhost:2379') }
      : {};
  }

  /** Terminates members that were removed from the cluster, whether they were running or have restarted. */
  endRemoved(running: readonly RunningEtcd[]): void {
    const { removed = [], cluster } = this.state.etcd.membership ?? {};
    for (const each of running) {
      const member = this.open[each.host.name];
      if (!member || member.cluster !== cluster || !removed.includes(member.id)) continue;
      delete this.open[each.host.name];
      terminateEtcdMember(each, memberRemovedExit, this.now, this.enqueue);
    }
  }
}

const runningIn = (hosts: readonly HostState[]): RunningEtcd[] =>
  listRunningInstances('etcd', hosts).map(({ host, arguments: argv }) => inspectRunningEtcd(host, argv));

/** Re-evaluates membership, quorum and leadership after a change. Returns true if the live database was replaced. */
export function reconcileEtcdQuorum(state: ClusterState, enqueue: EnqueueReconcile): boolean {
  const members = new Members(state, enqueue);
  const running = runningIn(state.hosts);
  members.endRemoved(running);
  const isReplaced = members.updateMembers(running);
  for (const host of state.hosts) {
    const member = state.data?.members?.[host.name];
    if (member && (state.data?.leader === undefined || member.since === undefined)) host.leaderless = true;
    else delete host.leaderless;
  }
  updatePeerLogs(state, running);
  return isReplaced;
}

/**
 * Handles members that started or exited since the last call. Returns true if the live database was replaced, in which
 * case all components relist.
 */
export function syncEtcdMembers(state: ClusterState, enqueue: EnqueueReconcile): boolean {
  const { hosts, sim } = state;
  const running = runningIn(hosts);
  const isNew = state.data?.members === undefined;
  const members = new Members(state, enqueue);
  const { open } = members;
  if (isNew && hasAtLeast(running, 1)) members.adopt(running);
  for (const name of Object.keys(open))
    if (!running.some((each) => each.host.name === name && startOf(each) === open[name]?.startedAt))
      members.close(name);

  // The live database can receive a few writes after its last member has saved it.
  const { revision: previousRevision } = state.data?.closed[state.data.last ?? ''] ?? state.etcd;
  for (const each of running) if (!open[each.host.name]) members.start(each);
  if (!reconcileEtcdQuorum(state, enqueue)) return false;

  reportRestoreUnderApiServer(state, previousRevision);
  const { revision } = state.etcd;
  Object.assign(state, {
    dispatched: revision,
    compaction: { at: sim.now, revision },
    running: [],
    programs: '',
    recorded: {},
  } satisfies Partial<ClusterState>);

  return true;
}

/**
 * Raises the NOSPACE alarm if the database exceeds its quota. It runs after writes, because the API server does not
 * check the quota.
 */
export function checkEtcdQuota(state: ClusterState): void {
  const { etcd, hosts, data } = state;
  if (etcd.alarms?.length || !data?.leader) return;
  const quota = commandLineFor('etcd', hosts).number('quota-backend-bytes', 0);
  if (databaseSize({ etcd: { state: etcd }, bytesOf: encodeStoredValue }).size > quota)
    etcd.alarms = [{ memberID: data.leader, alarm: 1 }];
}

/** Makes a member the leader and starts a new term. */
export function setEtcdLeader(state: ClusterState, member: EtcdId): void {
  const { data } = state;
  if (data) Object.assign(data, { leader: member, term: (data.term ?? 1) + 1 });
}

/** Call before reading a file on a host: if it is a running member's database file, brings it up to date. */
export function flushDatabaseFile(
  state: ClusterState,
  hostName: string,
  path: string,
  enqueue: EnqueueReconcile,
): void {
  const member = state.data?.members?.[hostName];
  const host = state.hosts.find(({ name }) => name === hostName);
  const images = state.data?.closed ?? {};
  if (!host || member?.since === undefined || path !== findOpenDatabase(host, member, images)) return;

  const text = readFile(host, path) ?? '';
  if (images[databaseImageName(text)] && parseDatabaseFile(text)?.revision === state.etcd.revision) return;

  const members = new Members(state, enqueue);
  members.forget();
  host.files[path] = { text: members.image(member.id), mode: 0o600, owner: 'root', at: state.sim.now, isOpen: true };
}
