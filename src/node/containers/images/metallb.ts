// The MetalLB images: the controller assigns addresses to LoadBalancer Services, and the speakers announce them on the
// network.
import type { ContainerStartContext } from '../program.ts';
import { releaseTags } from './image.ts';
import { defineServerImage } from './server.ts';
import { formatIsoTime } from './timestamps.ts';

const line = ({ at }: ContainerStartContext, more: object): { text: string; stream: 'stderr' } => ({
  text: JSON.stringify({ ...more, ts: `${formatIsoTime(at + 100).slice(0, 19)}Z` }),
  stream: 'stderr',
});

const startupLine = (start: ContainerStartContext, caller: string, msg: string) =>
  line(start, { branch: 'HEAD', caller, commit: 'v0.15.3', goversion: 'gc / go1.24.4 / amd64', level: 'info', msg });

const common = {
  system: 'scratch',
  stopsIn: 100,
  startsIn: 200,
  shippedFlags: /^(port|log-level|tls-min-version)$/,
} as const;

export const metallbController = defineServerImage({
  ...common,
  repositories: { 'quay.io/metallb/controller': { tags: releaseTags, megabytes: 28 } },
  program: '/controller',
  ports: [7472, 9443],
  component: 'metallb-controller',
  idle: [2, 24],
  log: (start) => [startupLine(start, 'main.go:178', 'MetalLB controller starting')],
  answer: () => 'ok',
});

export const metallbSpeaker = defineServerImage({
  ...common,
  repositories: { 'quay.io/metallb/speaker': { tags: releaseTags, megabytes: 48 } },
  program: '/speaker',
  ports: [7472, 7946],
  idle: [4, 22],
  log: (start) => [startupLine(start, 'main.go:107', 'MetalLB speaker starting')],
  answer: () => 'ok',
});
