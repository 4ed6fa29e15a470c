// The state of a host as one JSON value: its files, systemd units, images and containers.
import type { Instant } from '#lib/sim/index.ts';
import type { HostControlPlaneState } from './controlPlane.ts';
import type { PacketFilter } from './filterRules.ts';
import type { HostFacts, InstalledPackage } from './hostFacts.ts';
import type { HostKubeletState } from './kubeletState.ts';
import type { PacketCapture } from './packetTypes.ts';
import type { HostPod } from './podState.ts';
import type { SystemdUnit } from './unit.ts';

export interface HostFile {
  text: string;
  /** Permission bits: 0o644. */
  mode: number;
  owner: string;
  /** Defaults to the owner's group. */
  group?: string;
  /** The target, if the file is a symbolic link. */
  link?: string;
  /** The link implements a bind mount and is not shown as a symlink. */
  bound?: true;
  /** etcd has this database file open. The mark follows a rename, but not a copy. */
  isOpen?: true;
  /** An explicit directory, which exists even when empty. */
  directory?: true;
  /** The type of a special file. Devices also have major and minor numbers. */
  special?: 'socket' | 'character' | 'block';
  device?: [major: number, minor: number];
  /** The size in bytes, if it differs from the length of `text`. */
  size?: number;
  /** The disk usage in bytes of a file whose contents are not stored. */
  diskUsage?: number;
  /** The modification time, recorded only where it matters. */
  at?: Instant;
  /** In a home directory: the computer's time at which the version with this path and `at` was saved. */
  saved?: { path: string; at: Instant; wall: number };
}

export interface JournalEntry {
  at: Instant;
  /** The boot ID. */
  boot: string;
  /** The systemd unit that the entry belongs to. */
  unit?: string;
  /** The syslog identifier, such as `systemd`, `kubelet` or `kernel`. */
  from: string;
  pid?: number;
  text: string;
  /** The syslog priority: 3 is an error and 4 a warning. Defaults to 6 (info). */
  priority?: number;
  /** The message was logged again at this interval, in milliseconds, for the last time at `until`. */
  repeat?: { every: number; until: Instant };
}

/** A filesystem and its mount point. */
export interface MountEntry {
  source: string;
  /** The subdirectory of the filesystem that is mounted, if it is not the root. */
  root?: string;
  path: string;
  type: string;
  options: string;
  /** In KiB. Undefined for pseudo filesystems. */
  size?: number;
  used?: number;
  available?: number;
}

/** Kernel state, which is lost at shutdown and rebuilt from configuration files at boot. */
export interface KernelState {
  /** Keyed by sysctl name, such as `net.ipv4.ip_forward`. */
  parameters: Record<string, string>;
  modules: string[];
  /** The active swap files and devices. */
  swaps: string[];
  /** dmesg omits the messages logged up to this time. */
  clearedAt?: Instant;
  /** Manual mounts, and the files that each one hides. */
  mounts?: { mounted: MountEntry; beneath: Record<string, HostFile> }[];
  /** User-defined iptables rules. */
  filter?: PacketFilter;
}

export type { HostFacts, InstalledPackage };

/** A container image stored on the host. */
export interface HostImage {
  names: string[];
  bytes: number;
  /** It stands in for an image that is not simulated. */
  isPlaceholder?: true;
}

/** A process outside any unit or container. It runs until it is killed or the host shuts down. */
interface DetachedProcess {
  pid: number;
  argv: string[];
  user: string;
  since: Instant;
  /** The port that the process listens on, on all IPv4 addresses. */
  port?: number;
}

export interface HostState extends HostControlPlaneState, HostKubeletState {
  name: string;
  facts: HostFacts;
  /** The name of the Kubernetes release that the host was set up for. Read it with `initialReleaseOf`. */
  release?: string;
  /**
   * The files that differ from the base image. `gone` lists the paths removed from the base image. A file is replaced,
   * never modified, because a save reuses the serialized form of every file object that it has seen.
   */
  files: Record<string, Readonly<HostFile>>;
  gone?: string[];
  /** Service executables that were found to be missing. */
  missing?: string[];
  units: Record<string, SystemdUnit>;
  images: HostImage[];
  /** Images in other containerd namespaces, which Kubernetes does not see. */
  namespaces?: Record<string, HostImage[]>;
  pods: Record<string, HostPod>;
  /** The argv of each program that runs directly on the host, keyed by name. */
  processes: Record<string, string[]>;
  /** Processes that the user started and left running. */
  detachedProcesses?: DetachedProcess[];
  /** The most recently allocated PID. */
  lastPid?: number;
  bootedAt: Instant;
  /** When the host was created. Set only after a reboot. */
  installedAt?: Instant;
  /** The host is rebooting and unreachable until this time. */
  awayUntil?: Instant;
  /** When systemd last reloaded the unit files. */
  reloadedAt?: Instant;
  /** The drop-in directories that existed at the last reload. systemd ignores any others. */
  dropInDirectories?: string[];
  kernel?: KernelState;
  /** The IP address that the CNI plugin has assigned most recently. */
  lastPodAddress?: string;
  /** The CNI configuration files that containerd has loaded, and when. */
  cni?: { at: Instant; files: string[] };
  packages?: Record<string, InstalledPackage>;
  /** Packages of the base system that the user has removed. The others are not listed in `packages`. */
  removedPackages?: string[];
  journal?: JournalEntry[];
  /** The notices that the host's programs have logged about settings that are not simulated. */
  notices?: string[];
  /** The contents of containerd's configuration file at startup. */
  runtimeConfig?: string;
  /** HTTPS_PROXY and NO_PROXY in containerd's environment at startup. */
  runtimeProxy?: { url: string; exceptions: string[] };
  /** The contents of the kubelet's configuration file at startup. */
  kubeletConfig?: string;
  /** The kubelet's version at startup. Equals the API server's version if the host has no package information. */
  kubeletVersion?: string;
  /** The Node name, if it differs from the host name (--hostname-override). */
  nodeName?: string;
  /**
   * The kubelet's certificate signing request and its private key. The name is empty until the request is submitted.
   */
  clientRequest?: { name: string; key: string };
  /**
   * The kubelet start that has been reported. The next fields are the start that registered the Node, and the CSI
   * drivers listed in its CSINode.
   */
  reportedStart?: Instant;
  registeredStart?: Instant;
  csiDrivers?: string[];
  /** Whether the kubelet last reported the Node as unschedulable. */
  reportedUnschedulable?: boolean;
  /** The Service rules left in the kernel while kube-proxy is not running. Managed by the `network` module. */
  staleServiceRules?: readonly object[];
  /** The packet captures running on the host. */
  captures?: PacketCapture[];
  /** The container runtime. `hollow` only pretends to run containers, like the kubelets in the recordings. */
  runtime: 'containerd' | 'hollow';
  /** Set only in a copy for a check or a search: a run with `isClientLoop` is not simulated any further. */
  pausesClientLoops?: true;
}
