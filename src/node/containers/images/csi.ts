// The csi-driver-host-path image and the CSI sidecar images.
import { parseArgvFlags } from '#linux/host/index.ts';
import type { ContainerStartContext } from '../program.ts';
import { releaseTags } from './image.ts';
import { defineServerImage } from './server.ts';
import { formatKlogPrefix } from './timestamps.ts';

const shippedFlags =
  /^(capacity|csi-address|drivername|endpoint|nodeid|feature-gates|health-port|http-endpoint|kubelet-registration-path|node-deployment|(immediate|strict)-topology)$/;
const common = { stopsIn: 100, startsIn: 300, shippedFlags } as const;
const imagePrefix = 'registry.k8s.io/sig-storage';

/** Parses the port from a flag such as `--http-endpoint=:9809`. */
const httpEndpointPorts = (start: ContainerStartContext): number[] =>
  [parseArgvFlags(start.argv).get('http-endpoint') ?? ''].flatMap((at) =>
    /:\d+$/.test(at) ? [Number(at.slice(at.lastIndexOf(':') + 1))] : [],
  );
const line = ({ at }: ContainerStartContext, source: string, text: string): { text: string; stream: 'stderr' } => ({
  text: `${formatKlogPrefix(at + 100, source)} ${text}`,
  stream: 'stderr',
});

export const hostpathPlugin = defineServerImage({
  ...common,
  repositories: { [`${imagePrefix}/hostpathplugin`]: { tags: releaseTags, megabytes: 71 } },
  system: 'alpine',
  program: '/hostpathplugin',
  component: 'csi-hostpath',
  idle: [1, 12],
  log: (start) => [
    line(start, 'hostpath.go:118', `Driver: ${parseArgvFlags(start.argv).get('drivername') ?? 'hostpath.csi.k8s.io'} `),
    line(start, 'hostpath.go:119', 'Version: v1.17.1'),
    line(
      start,
      'server.go:111',
      `Listening for connections on address: &net.UnixAddr{Name:"${(parseArgvFlags(start.argv).get('endpoint') ?? 'unix:///tmp/csi.sock').replace('unix://', '')}", Net:"unix"}`,
    ),
  ],
});

export const nodeDriverRegistrar = defineServerImage({
  ...common,
  repositories: { [`${imagePrefix}/csi-node-driver-registrar`]: { tags: releaseTags, megabytes: 14 } },
  program: '/csi-node-driver-registrar',
  component: 'csi-node-driver-registrar',
  ports: httpEndpointPorts,
  idle: [1, 10],
  log: (start) => [
    line(start, 'main.go:150', '"Version" version="v2.17.0"'),
    line(start, 'main.go:151', '"Running node-driver-registrar" mode=""'),
    line(start, 'node_register.go:55', '"Starting Registration Server" socketPath="/registration/csi-reg.sock"'),
    line(start, 'main.go:96', '"Received NotifyRegistrationStatus call" status="plugin_registered:true"'),
  ],
  answer: () => 'ok',
});

export const csiProvisioner = defineServerImage({
  ...common,
  repositories: { [`${imagePrefix}/csi-provisioner`]: { tags: releaseTags, megabytes: 30 } },
  program: '/csi-provisioner',
  component: 'csi-provisioner',
  ports: httpEndpointPorts,
  idle: [1, 18],
  log: (start) => [line(start, 'csi-provisioner.go:154', '"Version" version="v6.3.0"')],
  answer: () => 'ok',
});

export const livenessProbe = defineServerImage({
  ...common,
  repositories: { [`${imagePrefix}/livenessprobe`]: { tags: releaseTags, megabytes: 14 } },
  program: '/livenessprobe',
  ports: (start) => [Number(parseArgvFlags(start.argv).get('health-port') ?? 9808)],
  idle: [1, 9],
  log: (start) => [line(start, 'main.go:152', '"ServeMux listening" address="0.0.0.0:9808"')],
  answer: () => 'ok',
});
