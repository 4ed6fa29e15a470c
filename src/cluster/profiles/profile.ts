// The definition of a cluster profile. It is pure data; hosts, files and API objects are derived from it.
import type { HostFacts } from '#linux/host/index.ts';
import { baselineRelease, type Release } from '#releases/index.ts';

/** The programs whose behavior is simulated. Each is active only while a host runs it. */
export type ControlPlaneProgram =
  'etcd' | 'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler' | 'local-path-provisioner';

export interface ProfileNode {
  name: string;
  address: string;
  podCIDR: string;
  controlPlane: boolean;
  /** Marks a control plane node that accepts ordinary Pods. */
  isUntainted?: true;
}

/** An add-on installed after kubeadm. Each has an entry in `addonObjects.ts`. */
export type Addon =
  | 'flannel'
  | 'metrics-server'
  | 'local-path'
  | 'gateway-api'
  | 'gateway-controller'
  | 'ingress-controller'
  | 'load-balancer';

export interface ClusterProfile {
  /** The first is a control plane node. Empty if no cluster has been created yet. */
  nodes: readonly ProfileNode[];
  /** Hosts without any Kubernetes software. */
  blank?: readonly Pick<ProfileNode, 'name' | 'address'>[];
  /** The cluster runs the release before the selected one, so that it can be upgraded. */
  isOutdated?: true;
  /** The release that the cluster runs. It is set by `resolveProfile`; read it with `releaseOfProfile`. */
  release?: Release;
  /** A load balancer host in front of the API servers. */
  balancer?: Pick<ProfileNode, 'name' | 'address'>;
  /** The hardware and operating system common to all hosts. */
  machines: Pick<HostFacts, 'cpu' | 'memory' | 'ephemeralStorage' | 'osImage' | 'kernelVersion'>;
  /** `processes` is a bare control plane on a host, with hollow kubelets and no kubeadm. */
  controlPlane: 'static pods' | 'processes';
  addons: readonly Addon[];
  /** No Pod network is installed. */
  hasNoNetwork?: true;
  /**
   * The workers joined after the control plane was up, so the earliest Pods (CoreDNS) run on the control plane node.
   */
  joinedLater: boolean;
  /** Bootstrap tokens that a host can join with. */
  tokens: readonly string[];
  serviceCIDR: string;
  podCIDR: string;
  /** Extra names and addresses of the API server (`kubeadm init --apiserver-cert-extra-sans`). */
  certSANs: readonly string[];
  /** The SSH public key that lets root log in from one node to another. */
  rootKey: string | undefined;
  /** The group in the administrator's certificate. */
  adminGroup: string;
}

export const releaseOfProfile = ({ release = baselineRelease }: ClusterProfile): Release => release;
