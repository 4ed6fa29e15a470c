// The profiles of kubectl debug: the privileges each grants to the debug container, and its changes to the Pod.
import { getOwn, type Json } from '#lib/json.ts';
import { CommandError, type KubectlCall } from '../../call.ts';

/** Where the debug container runs: on a node, in a copy of a Pod, or as an ephemeral container. */
export type DebugStyle = 'node' | 'copy' | 'ephemeral';

type Change = (pod: Json, container: Json) => void;
export type DebugProfile = (pod: Json, container: Json, style: DebugStyle, call: KubectlCall) => void;

const ensureSecurityContext = (container: Json): Json => {
  container.securityContext ??= {};
  return container.securityContext;
};

const addCapability =
  (...names: string[]): Change =>
  (_, container) => {
    const security = ensureSecurityContext(container);
    security.capabilities = { ...security.capabilities, add: [...(security.capabilities?.add ?? []), ...names] };
  };

const clearSecurityContext: Change = (_, container) => {
  delete container.securityContext;
};

const mountRoot: Change = ({ spec }, container) => {
  spec.volumes = [...(spec.volumes ?? []), { name: 'host-root', hostPath: { path: '/' } }];
  container.volumeMounts = [...(container.volumeMounts ?? []), { name: 'host-root', mountPath: '/host' }];
};

const withHostNamespaces: Change = ({ spec }) =>
  Object.assign(spec, { hostNetwork: true, hostPID: true, hostIPC: true });

const shareProcesses: Change = ({ spec }) => {
  spec.shareProcessNamespace ??= true;
};

const privileged: Change = (_, container) => {
  ensureSecurityContext(container).privileged = true;
};

const restrict: Change = (_, container) => {
  const capabilities = { drop: ['ALL'] };
  container.securityContext = {
    allowPrivilegeEscalation: false,
    capabilities,
    runAsNonRoot: true,
    seccompProfile: { type: 'RuntimeDefault' },
  };
};

/** Removes labels, annotations, probes and init containers from a copy, unless the --keep-* flags retain them. */
function strip({ flags }: KubectlCall, { metadata, spec }: Json): void {
  for (const field of ['labels', 'annotations']) if (!flags.bool(`keep-${field}`)) delete metadata[field];
  for (const probe of ['liveness', 'readiness', 'startup']) {
    if (!flags.bool(`keep-${probe}`)) for (const container of spec.containers) delete container[`${probe}Probe`];
  }
  if (!flags.bool('keep-init-containers')) delete spec.initContainers;
}

interface ProfileChanges {
  always?: readonly Change[];
  node?: readonly Change[];
  copy?: readonly Change[];
  ephemeral?: readonly Change[];
}

const profile =
  ({ always = [], ...byStyle }: ProfileChanges): DebugProfile =>
  (pod, container, style, call) => {
    if (style === 'copy') strip(call, pod);
    for (const change of [...always, ...(byStyle[style] ?? [])]) change(pod, container);
  };

const trace = addCapability('SYS_PTRACE');

/** The original profile. A copy loses only its labels. */
const legacy: DebugProfile = (pod, container, style) => {
  if (style === 'copy') delete pod.metadata.labels;
  if (style !== 'node') return;
  mountRoot(pod, container);
  withHostNamespaces(pod, container);
};

const profiles: Readonly<Record<string, DebugProfile>> = {
  legacy,
  general: profile({
    node: [mountRoot, clearSecurityContext, withHostNamespaces],
    copy: [trace, shareProcesses],
    ephemeral: [trace],
  }),
  baseline: profile({ always: [clearSecurityContext], copy: [shareProcesses] }),
  restricted: profile({ always: [restrict], copy: [shareProcesses] }),
  netadmin: profile({
    always: [addCapability('NET_ADMIN', 'NET_RAW')],
    node: [withHostNamespaces],
    copy: [shareProcesses],
  }),
  sysadmin: profile({ always: [privileged], node: [withHostNamespaces, mountRoot], copy: [shareProcesses] }),
};

export function getDebugProfile(name: string): DebugProfile {
  const found = getOwn(profiles, name);
  if (!found) throw new CommandError(`unknown profile: ${name}`);
  return found;
}
