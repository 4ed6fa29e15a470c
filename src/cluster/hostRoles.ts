// Decides whether a command ran on a host that cannot serve it: the base host is not a node, a worker node is not a
// control plane node, and only the task's host has the task's files. It only reads the state, so that it can run after every command line.

import type { CommandEffects, FileAccess, ProgramRun } from '#lib/effects.ts';
import { textAfterLast } from '#lib/strings.ts';
import { exists, type HostState, nodeNameOf } from '#linux/host/index.ts';
import { type ClusterState, workHostOf } from './state.ts';
import { listStoredObjects } from './storedObjects.ts';

/** What a command line has done. */
export interface HostActivity {
  effects?: Pick<CommandEffects, 'programs' | 'error' | 'dialError'> | undefined;
  lookups?: readonly FileAccess[] | undefined;
  output: string;
}

export interface HostMismatch {
  host: HostState;
  /** The role of the right host. A `newNode` has yet to join the cluster. */
  role: 'node' | 'controlPlane' | 'taskHost' | 'newNode';
  /** The hosts on which the command can work. Never empty. */
  nodes: readonly HostState[];
  /** The program, unit, package or file that the host lacks. */
  needed: string;
  /** Set if `needed` is a file that `nodes` have. */
  isFile?: boolean;
  /** The subcommand, if the program is kubeadm. */
  kubeadmCommand?: string;
}

const nodeProgram = /^(kubeadm|kubelet|crictl|ctr|nerdctl|containerd|runc)$/;
const editorProgram = /^(vim?|view|nano|editor)$/;
const clientProgram = /^(kubectl|helm|etcdctl|etcdutl)$/;
/** These programs take the names of units, processes or packages. */
const manager = /^(systemctl|journalctl|service|pgrep|pidof|apt|apt-get|apt-mark|dpkg)$/;
const nodeSoftware = /^(?:-[a-z]*u=?|--unit=)?(kubelet|kubeadm|containerd|cri-docker)(?:\.service|\.socket|=.*)?$/;
const component = /\b(kube-)?(apiserver|scheduler|controller-manager)\b|\betcd\b/;
const controlPlaneCommand =
  /^(token (create|list|delete)|certs (renew|check-expiration)|upgrade (plan|apply|diff)|kubeconfig user|init phase (upload-\w+|bootstrap-token|addon))/;

const systemFile = /^\/(etc|var|usr|run|opt\/cni)\//;
const nodeFile =
  /^\/(etc\/(kubernetes|containerd|cni|crictl\.yaml|default\/kubelet)|var\/(lib\/(kubelet|containerd)|log\/(pods|containers))|opt\/cni|run\/containerd)(\/|$)|\/systemd\/system\/(kubelet|containerd)\.service/;
const controlPlaneFile =
  /^\/etc\/kubernetes\/(pki\/(?!ca\.crt$).|manifests\/(kube-|etcd)|(admin|super-admin|scheduler|controller-manager)\.conf$)|^\/var\/lib\/etcd(\/|$)/;
const etcdManifest = '/etc/kubernetes/manifests/etcd.yaml';

/** Whether kubeadm has set the host up as a control plane node, whatever runs there now. */
export const isControlPlaneHost = (host: HostState): boolean =>
  host.runtime !== 'hollow' &&
  ['scheduler.conf', 'controller-manager.conf'].some((file) => host.files[`/etc/kubernetes/${file}`]);

/** sudo does not start a program that it cannot find. */
function readCommand({ argv, status }: ProgramRun): string[] {
  const words = argv[0] === 'sudo' && status !== 0 ? argv.slice(1).filter((word) => !word.startsWith('-')) : argv;
  return [textAfterLast(words[0] ?? '', '/'), ...words.slice(1)];
}

/** The activity of a command line on one host. */
interface HostVisit {
  state: ClusterState;
  host: HostState;
  isNode: boolean;
  taskHost: HostState | undefined;
  runs: readonly ProgramRun[];
  /** The files that it has looked for, and that still do not exist. */
  missing: readonly string[];
  activity: HostActivity;
}

type Need = Omit<HostMismatch, 'host' | 'nodes'> & { isOn?(node: HostState): boolean };

function findKubeadmNeed({ isNode, runs, missing, state }: HostVisit): Need | undefined {
  for (const run of runs) {
    const [program, ...args] = readCommand(run);
    const kubeadmCommand =
      program === 'kubeadm' && controlPlaneCommand.exec(args.filter((arg) => !arg.startsWith('-')).join(' '))?.[0];
    if (!kubeadmCommand) continue;

    const need = { role: 'controlPlane', needed: 'kubeadm', kubeadmCommand } as const;
    if (!isNode) return need;

    // `certs` skips each missing file and succeeds. `token` works on any host with a kubeconfig.
    const path = missing.find((each) => controlPlaneFile.test(each) && state.hosts.some((node) => exists(node, each)));
    if (run.status === 0 && !kubeadmCommand.startsWith('certs')) continue;
    if (path) return { ...need, needed: path, isFile: true, isOn: (node) => exists(node, path) };
    if (run.status !== 0 && (!kubeadmCommand.startsWith('token') || missing.some(isKubeconfig))) return need;
  }
  return undefined;
}

const isKubeconfig = (path: string): boolean => path.endsWith('/.kube/config');

/** Returns the missing files that the user has asked for. A program also looks for others, which it does not need. */
function listWantedFiles({ state, host, isNode, runs, missing, activity: { effects, output } }: HostVisit): string[] {
  // A node that kubeadm sets up, upgrades or resets is expected to lack files.
  if (isNode && runs.some(({ argv }) => argv[0] === 'kubeadm')) return [];

  return missing.filter((path) => {
    const naming = runs.filter(({ argv }) =>
      argv.some((word) => `/${path}`.endsWith(`/${word.replace(/^\.\/|\/$/g, '')}`)),
    );
    // An editor opens an empty file without an error.
    if (naming.some((run) => editorProgram.test(readCommand(run)[0] ?? ''))) return true;
    if (!effects?.error) return false;

    // Without a kubeconfig, kubectl connects to this address.
    if (isKubeconfig(path)) return host !== workHostOf(state) && output.includes('localhost:8080');
    return output.includes(path) || naming.some(({ status }) => status !== 0);
  });
}

/** Every node has its own copy of the system files that a control plane node has, so their absence is a fault. */
function findTaskFileNeed(visit: HostVisit): Need | undefined {
  const { state, host, isNode, taskHost } = visit;
  if (!isNode || !taskHost) return undefined;

  const isOwnFile = (path: string): boolean =>
    !isControlPlaneHost(host) &&
    systemFile.test(path) &&
    state.hosts.some((node) => isControlPlaneHost(node) && exists(node, path));
  const needed = listWantedFiles(visit).find((path) => exists(taskHost, path) && !isOwnFile(path));
  return needed ? { role: 'taskHost', needed, isFile: true, isOn: (node) => node === taskHost } : undefined;
}

/** Another control plane node may be the one that joins, so only the first one counts. */
function findJoinNeed({ state, host, runs }: HostVisit): Need | undefined {
  const hasTried = runs.some(({ argv, status }) => argv[0] === 'kubeadm' && argv[1] === 'join' && status !== 0);
  if (!hasTried || host !== state.hosts.find(isControlPlaneHost)) return undefined;

  const joined = listStoredObjects(state).flatMap(({ kind, metadata }) => (kind === 'Node' ? metadata.name : []));
  const isOn = (node: HostState): boolean =>
    node !== host && !(joined.includes(nodeNameOf(node)) && exists(node, '/etc/kubernetes/kubelet.conf'));
  return { role: 'newNode', needed: 'kubeadm', isOn };
}

function findFileNeed(visit: HostVisit): Need | undefined {
  const { state, isNode } = visit;
  for (const path of listWantedFiles(visit)) {
    const isOn = (node: HostState): boolean => exists(node, path);
    const holders = state.hosts.filter(isOn);
    const file = { needed: path, isFile: true, isOn };
    // A worker node has its own copy of the other system files, so their absence is a fault.
    const isOnlyOnControlPlane = controlPlaneFile.test(path) || (isNode && !systemFile.test(path));
    if (isOnlyOnControlPlane && holders.some(isControlPlaneHost)) return { ...file, role: 'controlPlane' };
    if (isNode) continue;

    if (holders.length > 0) return { ...file, role: 'node' };
    if (nodeFile.test(path)) return { role: controlPlaneFile.test(path) ? 'controlPlane' : 'node', needed: path };
  }
  return undefined;
}

/** etcd and the containers of the other components are only on a control plane node. */
function findComponentNeed({ host, runs, activity: { effects, lookups = [], output } }: HostVisit): Need | undefined {
  const commands = runs.map(readCommand);
  const { reason, endpoint = '' } = effects?.dialError ?? {};
  const isLocal = reason === 'unreachable' && /\b(127\.0\.0\.1|localhost):2379$/.test(endpoint);
  // A program that hangs is not logged, but the shell has looked it up.
  const hasRunEtcdctl = lookups.some((file) => file.host === host.name && file.path.endsWith('/etcdctl'));
  if (isLocal && hasRunEtcdctl && !exists(host, etcdManifest) && !host.units.etcd)
    return { role: 'controlPlane', needed: 'etcd', isOn: (node) => exists(node, etcdManifest) };

  if (!commands.some(([program]) => program === 'crictl')) return undefined;
  const filters = commands.filter(
    ([program], i) => program === 'crictl' || (program === 'grep' && runs[i]?.status === 1),
  );
  const needed = component.exec(filters.flat().join(' '))?.[0];
  const isListed = needed !== undefined && !effects?.error && output.includes(needed);
  return needed && !isListed && !exists(host, etcdManifest) ? { role: 'controlPlane', needed } : undefined;
}

function findSoftwareNeed({ state, host, isNode, runs }: HostVisit): Need | undefined {
  for (const run of isNode ? [] : runs) {
    const [program = '', ...args] = readCommand(run);
    if (nodeProgram.test(program) && run.status !== 0) return { role: 'node', needed: program };
    if (clientProgram.test(program) && run.status === 127 && host !== workHostOf(state))
      return { role: 'node', needed: program };

    const searchesProcesses = program === 'grep' && runs.some(({ argv }) => argv[0] === 'ps');
    const needed =
      (manager.test(program) || searchesProcesses) && args.map((arg) => nodeSoftware.exec(arg)?.[1]).find(Boolean);
    // The user can install a container runtime on the base host.
    if (needed && (needed.startsWith('kube') || !host.units[needed])) return { role: 'node', needed };
  }
  return undefined;
}

/** `state` is that after the command line. */
export function findHostMismatch(
  state: ClusterState,
  activity: HostActivity,
  taskHostName = state.attempt?.host,
): HostMismatch | undefined {
  const { effects, lookups = [] } = activity;
  const taskHost = state.hosts.find(({ name }) => name === taskHostName);
  for (const host of [state.base, ...state.hosts]) {
    const runs = effects?.programs.filter((run) => run.host === host.name) ?? [];
    const paths = new Set(lookups.filter((file) => file.host === host.name).map(({ path }) => path));
    if (runs.length + paths.size === 0) continue;

    const missing = [...paths].filter((path) => !/^\/(proc|sys|dev)\/|\/s?bin\//.test(path) && !exists(host, path));
    const visit = { state, host, isNode: host !== state.base, taskHost, runs, missing, activity };
    const ofRole = isControlPlaneHost(host)
      ? findJoinNeed(visit)
      : (findKubeadmNeed(visit) ?? findComponentNeed(visit) ?? findFileNeed(visit) ?? findSoftwareNeed(visit));
    const need = ofRole ?? findTaskFileNeed(visit);
    if (!need) continue;

    const { isOn = () => true, ...rest } = need;
    const hasRole = (node: HostState): boolean =>
      need.role === 'controlPlane' ? isControlPlaneHost(node) : node.runtime !== 'hollow';
    const nodes = state.hosts.filter((node) => hasRole(node) && isOn(node));
    if (nodes.length > 0) return { ...rest, host, nodes };
  }
  return undefined;
}
