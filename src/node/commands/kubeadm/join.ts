// kubeadm join: adds a host to a cluster.

import { type CobraAction, CobraError, type ParsedFlags } from '#clients/cobra/index.ts';
import { isReady } from '#kubernetes/apimachinery/conditions.ts';
import type { Client } from '#kubernetes/client/index.ts';
import { formatKubeconfig } from '#kubernetes/client/kubeconfig.ts';
import type { Json } from '#lib/json.ts';
import type { ShellProgram } from '#linux/shell/index.ts';
import { parseConfigDocuments, readConfig } from './documents.ts';
import { printDryRunFiles } from './dryRun.ts';
import { kubernetesDir, pathExists, printLines, writeFileWithParents } from './host.ts';
import {
  controlPlaneJoinPhases,
  controlPlanePreparePhases,
  etcdJoinPhase,
  formatControlPlaneJoinedMessage,
  runControlPlaneJoinPreflight,
} from './joinControlPlane.ts';
import { createBootstrapClient, getBootstrapKubeconfig, getJoinInitConfiguration, type JoinData } from './joinData.ts';
import {
  awaitKubelet,
  removeAll,
  startKubelet,
  stopKubelet,
  writeInstanceConfig,
  writeKubeletConfig,
  writeKubeletFlags,
} from './kubeletService.ts';
import {
  getBoolFlag,
  getListFlag,
  getSkippedPhases,
  getStringFlag,
  joinConfigFromDocuments,
  validateMixedArguments,
} from './loadConfig.ts';
import { clusterConfiguration, localApiServerUrl } from './phases/configuration.ts';
import { pollUntil } from './polling.ts';
import { checkRootUser, joinChecks, parseIgnoredChecks, runPreflightChecks } from './preflight.ts';
import { withDetectedRegistration } from './runtime.ts';
import { type KubeadmPhase, listPhaseCommands, runPhases } from './workflow.ts';
import { wrapErrors } from './wrapErrors.ts';
import { createWriteContext } from './writeContext.ts';

const bootstrapConf = ({ directories }: JoinData): string => `${directories.kubeconfigs}/bootstrap-kubelet.conf`;

function* preflight(data: JoinData): ShellProgram<void> {
  const { call, own, ignored } = data;
  printLines(call, '[preflight] Running pre-flight checks');
  yield* checkRootUser(call, ignored);
  yield* runPreflightChecks(call, joinChecks(own), ignored);
  yield* getJoinInitConfiguration(data);
  yield* runControlPlaneJoinPreflight(data);
}

/** Fails if a Ready Node with the same name already exists. */
function checkNode(client: Client, name: string): void {
  const node = wrapErrors(`cannot get Node "${name}"`, () => client.find('nodes', name));
  if (!isReady(node)) return;
  throw new CobraError(
    `a Node with name "${name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
  );
}

function* runKubeletStartPhase(data: JoinData): ShellProgram<void> {
  const { call, own, directories, isDry } = data;
  const config = yield* getJoinInitConfiguration(data);
  const { server, authority = '', user, token, certificate = '', key = '' } = yield* getBootstrapKubeconfig(data);
  const credential = token === undefined ? { certificate, key } : { token };
  const localApiServer = own.controlPlane && localApiServerUrl(own.controlPlane.localAPIEndpoint);
  writeFileWithParents(
    call,
    bootstrapConf(data),
    formatKubeconfig({
      server: localApiServer ?? server,
      authority,
      cluster: config.cluster.clusterName,
      user,
      credential,
    }),
  );

  const caCertPath = isDry ? `${directories.certificates}/ca.crt` : own.caCertPath;
  if (!pathExists(call, caCertPath)) writeFileWithParents(call, caCertPath, authority, 0o644);
  checkNode(yield* createBootstrapClient(data), own.nodeRegistration.name);
  if (isDry) printLines(call, '[kubelet-start] Would stop the kubelet');
  else stopKubelet(call);

  const { criSocket } = own.nodeRegistration;
  writeInstanceConfig(data, criSocket);
  writeKubeletConfig(data, config, criSocket);
  writeKubeletFlags(data, config.nodeRegistration, own.controlPlane === undefined);
  if (isDry) {
    printLines(call, '[kubelet-start] Would start the kubelet');
    return printDryRunFiles(data, own.controlPlane !== undefined);
  }

  printLines(call, '[kubelet-start] Starting the kubelet');
  startKubelet(call);
}

function* awaitCertificate(data: JoinData): ShellProgram<void> {
  const { call, isDry } = data;
  if (isDry) return printLines(call, '[kubelet-wait] Would wait for the kubelet to be bootstrapped');
  try {
    yield* awaitKubelet(call);
    printLines(call, '[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap');
    if (!(yield* pollUntil(call, 300_000, () => pathExists(call, `${kubernetesDir}/kubelet.conf`), 1000)))
      throw new CobraError('failed while waiting for TLS bootstrap: context deadline exceeded');
  } finally {
    removeAll(call, bootstrapConf(data));
  }
}

const phases: readonly KubeadmPhase<JoinData>[] = [
  { name: 'preflight', run: preflight },
  ...controlPlanePreparePhases,
  { name: 'kubelet-start', run: runKubeletStartPhase },
  etcdJoinPhase,
  { name: 'kubelet-wait-bootstrap', run: awaitCertificate },
  ...controlPlaneJoinPhases,
];

/** Builds a JoinConfiguration from the command line. */
function joinConfigFromFlags(flags: ParsedFlags, [apiServerEndpoint]: readonly string[]): Json {
  const text = (name: string): string => getStringFlag(flags, name);
  const token = text('token');
  const file = text('discovery-file');
  const byToken = {
    apiServerEndpoint,
    token: text('discovery-token') || token,
    caCertHashes: getListFlag(flags, 'discovery-token-ca-cert-hash'),
    unsafeSkipCAVerification: getBoolFlag(flags, 'discovery-token-unsafe-skip-ca-verification'),
  };
  const socket = text('cri-socket');
  const key = text('certificate-key');
  const port = flags.has('apiserver-bind-port') ? { bindPort: flags.int('apiserver-bind-port') } : {};
  return {
    ...(getBoolFlag(flags, 'control-plane')
      ? {
          controlPlane: {
            ...(key ? { certificateKey: key } : {}),
            localAPIEndpoint: { advertiseAddress: text('apiserver-advertise-address'), ...port },
          },
        }
      : {}),
    discovery: {
      ...(apiServerEndpoint === undefined ? {} : { bootstrapToken: byToken }),
      ...(file ? { file: { kubeConfigPath: file } } : {}),
      tlsBootstrapToken: text('tls-bootstrap-token') || token,
    },
    nodeRegistration: { name: text('node-name'), ...(socket ? { criSocket: socket } : {}) },
  };
}

const workerJoinedMessage = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

`;

const join: CobraAction = function* ({ call, flags, args, path }) {
  validateMixedArguments(flags);
  const file = getStringFlag(flags, 'config');
  const given = file
    ? parseConfigDocuments(call, readConfig(call, file), { source: 'joinconfiguration.go:124' }).JoinConfiguration
    : joinConfigFromFlags(flags, args);
  const own = joinConfigFromDocuments(call, {
    JoinConfiguration: given && flags.has('cri-socket') ? withDetectedRegistration(call, given) : given,
  });
  const ignored = parseIgnoredChecks(
    getListFlag(flags, 'ignore-preflight-errors'),
    own.nodeRegistration.ignorePreflightErrors,
  );
  const writer = createWriteContext(call, flags, {
    command: 'join',
    certificatesDir: clusterConfiguration().certificatesDir,
    dryRun: own.dryRun,
    patches: own.patches,
  });
  const data: JoinData = { ...writer, own, ignored };
  yield* runPhases(phases, data, { skip: getSkippedPhases(flags, own.skipPhases), path });
  if (path === 'join')
    call.out.push(
      own.controlPlane ? formatControlPlaneJoinedMessage(yield* getJoinInitConfiguration(data)) : workerJoinedMessage,
    );
};

export const actions: Readonly<Record<string, CobraAction>> = {
  join,
  ...Object.fromEntries(listPhaseCommands(phases).map((words) => [`join phase ${words}`, join])),
};
