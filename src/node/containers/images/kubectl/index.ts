// Images with kubectl and helm, which call the API server with their Pod's ServiceAccount.
import { run as runHelm } from '#clients/helm/index.ts';
import { type KubectlEnvironment, run as runKubectl } from '#clients/kubectl/index.ts';
import type { Program } from '#lib/sim/index.ts';
import { type CommandCall, readAll, readLine, type ShellCommand, type ShellProgram } from '#linux/shell/index.ts';
import { worldOf } from '../../shell/tools/common.ts';
import { type Image, releaseTags } from '../image.ts';
import { connectFromContainer, resolveFromContainer } from './connect.ts';
import { createKubectlEnvironment } from './environment.ts';

/** Interval in ms at which a waiting command checks for changes. */
const pollIntervalMs = 1_000;

type Run = (argv: readonly string[], environment: KubectlEnvironment) => Program<number>;

const kubectl: ShellCommand = (call) => runInContainer(call, runKubectl, '/usr/local/bin/kubectl');
const helm: ShellCommand = (call) => runInContainer(call, runHelm, '/usr/bin/helm');

function* runInContainer(call: CommandCall, run: Run, path: string): ShellProgram<number> {
  const { out } = call;
  const world = worldOf(call);
  const program = run(call.args, {
    ...createKubectlEnvironment(call),
    user: world.user,
    program: path,
    version: /:v?(1\.\d+\.\d+)$/.exec(world.start.image)?.[1]?.replace(/^/, 'v'),
    width: world.columns,
    connect: (server) => connectFromContainer(world, server),
    resolve: (name) => resolveFromContainer(world, name),
    now: () => world.clock,
  });
  for (let step = program.next(); ;) {
    yield* out.drain();
    if (step.done) return step.value;
    const wait = step.value;
    if (wait.for === 'input') step = program.next(yield* readAll(call.input));
    else if (wait.for === 'line') step = program.next((yield* readLine(call.input))?.line);
    else if (wait.for === 'instant') step = program.next(yield wait);
    else if (wait.for === 'change')
      step = program.next(
        yield {
          for: 'instant',
          at: Math.min(wait.until ?? Number.POSITIVE_INFINITY, world.clock + pollIntervalMs),
          ...(wait.catches ? { catches: wait.catches } : {}),
        },
      );
    else return 1;
  }
}

const image = {
  system: 'debian',
  entrypoint: ['kubectl'],
  commands: { kubectl },
  missingTools: ['ping', 'wget', 'nslookup', 'nc', 'ip', 'vi', 'netstat', 'telnet', 'ifconfig', 'ps', 'top', 'free'],
} as const satisfies Partial<Image>;

export const kubectlImage: Image = {
  ...image,
  bash: true,
  repositories: {
    'bitnami/kubectl': { tags: /^latest$/, megabytes: 70 },
    'bitnamilegacy/kubectl': { tags: /^(latest|1\.([12]\d|3[0-3])(\.\d+)?)$/, megabytes: 110 },
    'public.ecr.aws/bitnami/kubectl': { tags: /^(latest|1\.[2-4]\d(\.\d+)?)$/, megabytes: 70 },
  },
};

/** Contains only kubectl, without a shell. */
export const kubectlAlone: Image = {
  ...image,
  system: 'scratch',
  repositories: {
    'rancher/kubectl': { tags: /^v1\.[1-4]\d\.\d+$/, megabytes: 18 },
    'registry.k8s.io/kubectl': { tags: /^v1\.(2[89]|[34]\d)\.\d+$/, megabytes: 19 },
  },
};

/** kubectl on Alpine, with a shell. */
export const kubectlOnAlpine: Image = {
  ...image,
  system: 'alpine',
  bash: true,
  has: ['curl'],
  repositories: {
    'alpine/kubectl': { tags: /^(latest|1\.[34]\d\.\d+)$/, megabytes: 25 },
    'lachlanevenson/k8s-kubectl': { tags: /^(latest|v1\.(\d|1\d|2[0-5])\.\d+)$/, megabytes: 18 },
  },
};

/** kubectl and helm on Alpine. */
export const helmOnAlpine: Image = {
  ...kubectlOnAlpine,
  entrypoint: [],
  command: ['bash'],
  commands: { kubectl, helm },
  repositories: {
    'alpine/k8s': { tags: /^1\.[1-4]\d\.\d+$/, megabytes: 260 },
    'dtzar/helm-kubectl': { tags: releaseTags, megabytes: 60 },
  },
};

export const helmAlone: Image = {
  ...helmOnAlpine,
  entrypoint: ['helm'],
  commands: { helm },
  repositories: { 'alpine/helm': { tags: /^(latest|[2-5]\.\d+\.\d+)$/, megabytes: 78 } },
};
