// kubectl create deployment, job, cronjob.
import type { Json } from '#lib/json.ts';
import { seededSuffix } from '#lib/sim/index.ts';
import { hasLength } from '#lib/tuples.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import { buildResources } from '../../resources/index.ts';
import { typedCopy } from '../../typedObjects.ts';
import { argsAfterDash, buildObjectMeta, defineCreateSubcommand } from './shared.ts';

/** Derives a container name from an image: the last path segment, without tag or digest. */
function nameOfImage(image: string): string {
  const last = image.slice(image.lastIndexOf('/') + 1);
  return last.split(':')[0]?.split('@')[0] ?? last;
}

/**
 * Replaces characters that are valid in image names but not in container names, and then adds a random suffix to avoid
 * collisions.
 */
function sanitizeContainerName(call: KubectlCall, name: string): string {
  return /[_.]/.test(name)
    ? `${name.replace(/[_.]/g, '-')}-${seededSuffix(5, 'create', name, call.environment.now())}`
    : name;
}

function containersOf(call: KubectlCall, images: readonly string[]): Json[] {
  const command = argsAfterDash(call);
  const port = call.flags.int('port');
  return images.map((image, i) => ({
    name: sanitizeContainerName(call, nameOfImage(image)),
    image,
    ...(command.length > 0 ? { command } : {}),
    ...(port >= 0 && i === 0 ? { ports: [{ containerPort: port }] } : {}),
    resources: {},
  }));
}

export const deployment: KubectlVerb = defineCreateSubcommand({
  command: 'create deployment',
  failure: 'failed to create deployment: ',
  build(call, name) {
    const images = call.flags.list('image').filter((image) => image !== '');
    if (call.flags.list('image').length > 1 && argsAfterDash(call).length > 0)
      throw new CommandError('cannot specify multiple --image options and command');
    const labels = { app: name };
    return {
      kind: 'Deployment',
      apiVersion: 'apps/v1',
      metadata: buildObjectMeta(call, name, { labels }),
      spec: {
        replicas: call.flags.int('replicas'),
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers: containersOf(call, images) } },
        strategy: {},
      },
      status: {},
    };
  },
});

const podTemplate = (call: KubectlCall, name: string, restartPolicy: string): Json => {
  const command = argsAfterDash(call);
  return {
    metadata: {},
    spec: {
      containers: [
        { name, image: call.flags.string('image'), ...(command.length > 0 ? { command } : {}), resources: {} },
      ],
      restartPolicy,
    },
  };
};

/** Builds a manually triggered Job from a CronJob's template. */
function* fromCronJob(call: KubectlCall, name: string, source: string): Program<Json> {
  const infos = (yield* buildResources(call, { args: [source], flatten: true })).infos();
  if (!hasLength(infos, 1)) throw new CommandError('from must be an existing cronjob');
  const cronJob = typedCopy(infos[0].object, clientReleaseOf(call.environment));
  if (cronJob.kind !== 'CronJob')
    throw new CommandError(`unknown object type *${infos[0].mapping.version}.${cronJob.kind}`);
  const { metadata, spec } = cronJob.spec.jobTemplate;
  return {
    kind: 'Job',
    apiVersion: 'batch/v1',
    metadata: {
      name,
      ...(call.factory.namespace().explicit ? { namespace: call.factory.namespace().namespace } : {}),
      ...(metadata?.labels ? { labels: metadata.labels } : {}),
      annotations: { 'cronjob.kubernetes.io/instantiate': 'manual', ...metadata?.annotations },
      ownerReferences: [
        {
          apiVersion: 'batch/v1',
          kind: 'CronJob',
          name: cronJob.metadata.name,
          uid: cronJob.metadata.uid,
          controller: true,
        },
      ],
    },
    spec,
    status: {},
  };
}

export const job: KubectlVerb = defineCreateSubcommand({
  command: 'create job',
  failure: 'failed to create job: ',
  build(call, name) {
    const image = call.flags.string('image');
    const from = call.flags.string('from');
    if ((image === '') === (from === '')) throw new CommandError('either --image or --from must be specified');
    if (from && argsAfterDash(call).length > 0) throw new CommandError('cannot specify --from and command');
    if (from) return fromCronJob(call, name, from);
    return {
      kind: 'Job',
      apiVersion: 'batch/v1',
      metadata: buildObjectMeta(call, name),
      spec: { template: podTemplate(call, name, 'Never') },
      status: {},
    };
  },
});

export const cronjob: KubectlVerb = defineCreateSubcommand({
  command: 'create cronjob',
  failure: 'failed to create cronjob: ',
  build: (call, name) => ({
    kind: 'CronJob',
    apiVersion: 'batch/v1',
    metadata: buildObjectMeta(call, name),
    spec: {
      schedule: call.flags.string('schedule'),
      jobTemplate: {
        metadata: { name },
        spec: { template: podTemplate(call, name, call.flags.string('restart') || 'OnFailure') },
      },
    },
    status: {},
  }),
});
