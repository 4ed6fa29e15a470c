// Images of the Pod network add-ons other than flannel: Calico and Weave Net.
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { Client } from '#kubernetes/client/index.ts';
import { imageTagOf } from '#lib/formats/imageReference.ts';
import type { Instant } from '#lib/sim/index.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { executableFile } from '#linux/host/index.ts';
import { type ShellCommand, type ShellMachine, syncCommand } from '#linux/shell/index.ts';
import type { ContainerStartContext } from '../program.ts';
import { createFailingProgram } from '../serving.ts';
import { failWithMessage, printLines, worldOf } from '../shell/tools/common.ts';
import type { ContainerWorld } from '../shell/world.ts';
import { type Image, type ProgramFactory, releaseTags } from './image.ts';
import { createInClusterClient } from './kubectl/connect.ts';
import { createServerProgram, defineServerImage } from './server.ts';
import { formatDateTimeMs } from './timestamps.ts';

function installPrograms(files: ShellMachine['files'], directory: string, names: readonly string[]): void {
  for (const name of names) {
    const { text, mode } = executableFile(name);
    files.write(`${directory}/${name}`, text);
    files.chmod(`${directory}/${name}`, mode);
  }
}

const calicoRepositories = (name: string, megabytes: number) => ({
  [`calico/${name}`]: { tags: releaseTags, megabytes },
  [`quay.io/calico/${name}`]: { tags: releaseTags, megabytes },
});

const noopCommand: ShellCommand = syncCommand(() => 0);

const account = '/var/run/secrets/kubernetes.io/serviceaccount';
const nodename = '/var/lib/calico/nodename';
/** Time in ms after start at which the node is registered and has a block of the IP pool. */
const startsIn = 1_500;

const felix = createServerProgram({
  component: 'calico-node',
  ports: [9099],
  startsIn,
  log: ({ at, env }) => [
    `${formatDateTimeMs(at + 100)} [INFO][9] startup/startup.go 431: Early log level set to info`,
    `${formatDateTimeMs(at + 110)} [INFO][9] startup/utils.go 126: Using NODENAME environment for node name ${env.NODENAME ?? ''}`,
    'Calico node started successfully',
  ],
  answer: () => ({ status: 204, body: '' }),
});

/** The CNI plugin on the node detects the agent by the nodename file that it writes. */
const calicoAgent: ProgramFactory = (start) => ({
  ...felix(start),
  changes: (until) =>
    until >= start.at + startsIn
      ? [{ at: start.at + startsIn, path: nodename, text: start.env.NODENAME ?? start.hostname }]
      : [],
  provides: start.at + startsIn,
});

export const calicoNode: Image = {
  repositories: calicoRepositories('node', 150),
  system: 'busybox',
  command: ['start_runit'],
  idle: [14, 62],
  programs: { start_runit: calicoAgent },
  // Commands run by probes and lifecycle hooks.
  commands: { 'calico-node': noopCommand, '/bin/calico-node': noopCommand },
};

const kubeconfig = ({
  host,
  port,
  token,
  authority,
}: Readonly<Record<string, string>>): string => `# Kubeconfig file for Calico CNI plugin. Installed by calico/node.
apiVersion: v1
kind: Config
clusters:
- name: local
  cluster:
    server: https://${host}:${port}
    certificate-authority-data: "${Buffer.from(authority ?? '').toString('base64')}"
users:
- name: calico
  user:
    token: ${token}
contexts:
- name: calico-context
  context:
    cluster: local
    user: calico
current-context: calico-context
`;

/** Returns the error if the Pod's ServiceAccount may not make a request. An unreachable API server is not an error. */
function findDenial(
  start: ContainerStartContext,
  clock: Instant,
  send: (client: Client) => unknown,
): string | undefined {
  const client = createInClusterClient(
    { start, clock, textOf: start.file, network: () => start.network },
    start.env,
    'calico',
  );
  try {
    if (client) send(client);
    return undefined;
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return error.code === 403 ? error.message : undefined;
  }
}

interface TokenResult {
  /** Empty unless the request is forbidden. */
  denial: string;
  token?: string;
}

/** The installer requests a token for the plugin's own ServiceAccount. */
function requestPluginToken({ start, clock }: ContainerWorld): TokenResult {
  const metadata = { name: 'calico-cni-plugin', namespace: start.file(`${account}/namespace`) ?? '' };
  const request = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', metadata, spec: {} };
  let token = '';
  const denial = findDenial(start, clock, (client) => {
    token = client.create<string>('serviceaccounts', request, 'token').status?.token ?? '';
  });
  return { denial: denial ?? '', token };
}

function recallPluginToken(world: ContainerWorld): Partial<TokenResult> {
  const request = (): TokenResult => requestPluginToken(world);
  const result: Partial<TokenResult> = (world.replayLog ? world.replayLog.recall(request) : request()) ?? {};
  // An earlier version recorded this run, without the request.
  if (result.denial === undefined) world.replayLog?.discardRest();
  return result;
}

/** Installs the CNI plugin binaries, their configuration and their kubeconfig on the node. */
const installCalicoCni: ShellCommand = syncCommand((call) => {
  const { env } = call;
  const world = worldOf(call);
  const { files } = world;
  const binaries = '/host/opt/cni/bin';
  const directory = '/host/etc/cni/net.d';
  const config = env.CNI_NETWORK_CONFIG;
  if (!config)
    return failWithMessage(
      call,
      `${formatDateTimeMs(world.clock)} [FATAL][1] cni-installer/ install.go 423: No CNI_NETWORK_CONFIG is set`,
    );

  installPrograms(files, binaries, ['calico', 'calico-ipam', 'bandwidth', 'tuning']);
  const ownToken = world.textOf(`${account}/token`) ?? '';
  const authority = world.textOf(`${account}/ca.crt`) ?? '';
  const { denial, token } = recallPluginToken(world);
  if (denial)
    return failWithMessage(
      call,
      `${formatDateTimeMs(world.clock)} [FATAL][1] cni-installer/ install.go 499: Unable to create token for CNI kubeconfig error=${denial}`,
    );

  const inserted: Readonly<Record<string, string>> = {
    KUBERNETES_NODE_NAME: env.KUBERNETES_NODE_NAME ?? '',
    CNI_MTU: env.CNI_MTU ?? '0',
    KUBECONFIG_FILEPATH: '/etc/cni/net.d/calico-kubeconfig',
  };
  files.write(
    `${directory}/calico-kubeconfig`,
    kubeconfig({
      host: env.KUBERNETES_SERVICE_HOST ?? '',
      port: env.KUBERNETES_SERVICE_PORT ?? '',
      token: token || ownToken,
      authority,
    }),
  );

  const name = env.CNI_CONF_NAME || '10-calico.conflist';
  files.write(
    `${directory}/${name}`,
    config.replace(/__(\w+?)__/g, (whole, key) => inserted[key] ?? whole),
  );

  const messages = [
    'Running as a Kubernetes pod',
    `Wrote Calico CNI binaries to ${binaries}`,
    `Created ${directory}/${name}`,
    'Done configuring CNI.  Sleep= false',
  ];
  return printLines(
    call,
    messages.map((text) => `${formatDateTimeMs(world.clock)} [INFO][1] cni-installer/ install.go 118: ${text}`),
  );
});

export const calicoCni: Image = {
  repositories: calicoRepositories('cni', 70),
  system: 'busybox',
  command: ['/opt/cni/bin/install'],
  commands: { '/opt/cni/bin/install': installCalicoCni },
};

const buildCalicoLog = ({ at }: { at: number }) => [
  `${formatDateTimeMs(at + 100)} [INFO][1] main.go 107: Loaded configuration from environment`,
];
const defineCalicoComponent = (name: string, program: string, megabytes: number, memory: number): Image =>
  defineServerImage({
    repositories: calicoRepositories(name, megabytes),
    program,
    idle: [2, memory],
    log: buildCalicoLog,
  });

const kubeControllers = createServerProgram({ ports: [9094], log: buildCalicoLog, answer: () => '' });

const runKubeControllers: ProgramFactory = (start) => {
  // A process that has already run past startup has read its datastore.
  const denial =
    (start.past?.until ?? 0) >= start.at + startsIn
      ? undefined
      : findDenial(start, start.at, (client) => client.find('clusterinformations.crd.projectcalico.org', 'default'));
  if (!denial) return kubeControllers(start);
  return createFailingProgram(start, 1, [
    `${formatDateTimeMs(start.at + 60)} [FATAL][1] main.go 151: Failed to initialize Calico datastore error=connection is unauthorized: ${denial}`,
  ]);
};

export const calicoKubeControllers: Image = {
  repositories: calicoRepositories('kube-controllers', 35),
  system: 'busybox',
  entrypoint: ['/usr/bin/kube-controllers'],
  programs: { 'kube-controllers': runKubeControllers },
  commands: { '/usr/bin/check-status': noopCommand },
  idle: [2, 21],
};

export const calicoTypha = defineServerImage({
  repositories: calicoRepositories('typha', 32),
  program: 'calico-typha',
  ports: [5473, 9098],
  mute: [5473],
  idle: [3, 25],
  log: (start) => [
    ...buildCalicoLog(start),
    formatLimitNotice("Typha's Service", 'calico-node connects directly to the API server.').trimEnd(),
  ],
  answer: () => ({ status: 200, body: '' }),
});
export const calicoApiserver = defineCalicoComponent('apiserver', '/code/apiserver', 42, 40);
export const calicoCsi = defineCalicoComponent('csi', '/usr/bin/csi-driver', 9, 6);
export const calicoNodeDriverRegistrar = defineCalicoComponent(
  'node-driver-registrar',
  '/usr/bin/node-driver-registrar',
  11,
  7,
);
export const calicoGoldmane = defineCalicoComponent('goldmane', '/usr/bin/goldmane', 60, 30);
export const calicoWhisker = defineCalicoComponent('whisker', '/usr/bin/nginx', 25, 6);
export const calicoWhiskerBackend = defineCalicoComponent('whisker-backend', '/usr/bin/whisker-backend', 40, 14);

export const tigeraOperator = defineServerImage({
  repositories: { 'quay.io/tigera/operator': { tags: releaseTags, megabytes: 22 } },
  program: 'operator',
  shippedFlags: /^manage-crds$/,
  component: 'tigera-operator',
  idle: [5, 60],
  log: ({ at, image }) => [
    {
      text: `${new Date(at + 60).toISOString().slice(0, 19).replace('T', ' ').replaceAll('-', '/')} [INFO] Version: ${imageTagOf(image)}`,
      stream: 'stderr',
    },
    {
      text: `{"level":"info","ts":"${new Date(at + 400).toISOString()}","logger":"setup","msg":"starting manager"}`,
      stream: 'stderr',
    },
  ],
});

const weaveConfig = `{
    "cniVersion": "0.3.0",
    "name": "weave",
    "plugins": [
        {
            "name": "weave",
            "type": "weave-net",
            "hairpinMode": true
        },
        {
            "type": "portmap",
            "capabilities": {"portMappings": true},
            "snat": true
        }
    ]
}
`;

/** Installs Weave's CNI binaries and configuration on the node, creating any missing directories. */
const weaveInit: ShellCommand = syncCommand(({ shell: { machine } }) => {
  const { files } = machine;
  const binaries = '/host/opt/cni/bin';
  const configurations = '/host/etc/cni/net.d';
  for (const directory of ['/host/opt/cni', binaries, '/host/etc/cni', configurations])
    if (!files.stat(directory)) files.makeDirectory(directory);
  installPrograms(files, binaries, ['weave-net', 'weave-ipam', 'weave-plugin-latest']);
  files.write(`${configurations}/10-weave.conflist`, weaveConfig);
  return 0;
});

const weaveTags = /^(latest|\d\.\d\.\d+)$/;
export const weaveKube = defineServerImage({
  repositories: {
    'weaveworks/weave-kube': { tags: weaveTags, megabytes: 33 },
    'rajchaudhuri/weave-kube': { tags: weaveTags, megabytes: 33 },
  },
  system: 'alpine',
  program: '/home/weave/launch.sh',
  component: 'weave',
  commands: { '/home/weave/init.sh': weaveInit },
  ports: [6784],
  idle: [4, 40],
  answer: () => 'Version: 2.8.1\n',
});
export const weaveNpc = defineServerImage({
  repositories: { 'weaveworks/weave-npc': { tags: weaveTags, megabytes: 14 } },
  system: 'alpine',
  program: '/usr/bin/weave-npc',
  idle: [1, 14],
});
