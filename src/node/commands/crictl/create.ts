// crictl runp, create, start and run: create Pod sandboxes and containers from files, bypassing Kubernetes. A kubelet
// on the host stops them.

import { unmarshalJson } from '#kubernetes/componentconfig/json.ts';
import type { GoStructs } from '#kubernetes/componentconfig/structs.ts';
import { withErrorPrefix } from '#lib/errors.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import type { ShellProgram } from '#linux/shell/index.ts';
import { mapFileError } from '#linux/shell/tools/fileErrors.ts';
import type { CriContainerConfig, PodSandboxConfig } from '../../runtime/index.ts';
import { writeLogrusLine } from '../logrus.ts';
import { type UrfaveAction, UrfaveCommandError, type UrfaveContext } from '../urfave/index.ts';
import { getImageService, getRuntimeService } from './connect.ts';
import { requireId } from './containers.ts';
import { withErrorContext } from './errors.ts';
import { pullImage, readRegistryCredentials } from './images.ts';

/** The fields of the CRI's messages that are simulated. */
const configStructs: GoStructs = {
  PodSandboxConfig: {
    metadata: 'v1.PodSandboxMetadata',
    hostname: 'string',
    log_directory: 'string',
    labels: 'map[string]string',
    annotations: 'map[string]string',
    linux: 'v1.LinuxPodSandboxConfig',
  },
  PodSandboxMetadata: { name: 'string', uid: 'string', namespace: 'string', attempt: 'uint32' },
  LinuxPodSandboxConfig: { cgroup_parent: 'string' },
  ContainerConfig: {
    metadata: 'v1.ContainerMetadata',
    image: 'v1.ImageSpec',
    command: '[]string',
    args: '[]string',
    working_dir: 'string',
    envs: '[]v1.KeyValue',
    labels: 'map[string]string',
    annotations: 'map[string]string',
    log_path: 'string',
    stdin: 'bool',
    tty: 'bool',
  },
  ContainerMetadata: { name: 'string', attempt: 'uint32' },
  ImageSpec: { image: 'string' },
  KeyValue: { key: 'string', value: 'string' },
};

function readConfigFile<T>({ call }: UrfaveContext, path: string, type: string): Partial<T> {
  const text = mapFileError(
    () => call.shell.readFile(path),
    (error) =>
      new UrfaveCommandError(
        error.code === 'ENOENT' ? `config at ${path} not found` : `open ${path}: permission denied`,
      ),
  );
  const value = withErrorPrefix('error converting YAML to JSON: ', () => parseYaml(text), UrfaveCommandError);
  const read = (): Partial<T> => unmarshalJson(JSON.stringify(value), type, configStructs);
  return withErrorPrefix('error unmarshaling JSON: while decoding JSON: ', read, UrfaveCommandError);
}

function loadSandboxConfig(context: UrfaveContext, path: string): PodSandboxConfig {
  const config = readConfigFile<PodSandboxConfig & { linux: { cgroup_parent?: string } }>(
    context,
    path,
    'v1.PodSandboxConfig',
  );
  const { metadata, linux } = config;
  if (!metadata) throw new UrfaveCommandError('metadata is not set');
  if (!metadata.name || !metadata.namespace)
    throw new UrfaveCommandError(`name or namespace is not in metadata ${JSON.stringify(JSON.stringify(metadata))}`);
  if (linux && !linux.cgroup_parent)
    writeLogrusLine(
      context.call,
      'warning',
      'cgroup_parent is not set. Use `runtime-config` to get the runtime cgroup driver',
    );
  return { ...config, metadata };
}

function loadContainerConfig(context: UrfaveContext, path: string): CriContainerConfig {
  const { metadata, image, ...config } = readConfigFile<CriContainerConfig>(context, path, 'v1.ContainerConfig');
  if (!metadata) throw new UrfaveCommandError('metadata is not set');
  if (!metadata.name)
    throw new UrfaveCommandError(`name is not in metadata ${JSON.stringify(JSON.stringify(metadata))}`);
  if (!image) throw new UrfaveCommandError('image is not set');
  if (!image.image)
    throw new UrfaveCommandError(`image field is not set in image ${JSON.stringify(JSON.stringify(image))}`);
  return { ...config, metadata, image };
}

const runSandbox = (context: UrfaveContext, path: string): string => {
  const config = withErrorContext('load podSandboxConfig', () => loadSandboxConfig(context, path));
  return withErrorContext('run pod sandbox', () => getRuntimeService(context).runPodSandbox(config));
};

export const runp: UrfaveAction = (context) => {
  const [path, ...more] = context.args;
  if (!path || more.length > 0) return context.showHelp();
  context.call.out.push(`${runSandbox(context, path)}\n`);
};

/** Creates a container in a sandbox, after pulling its image if requested. */
function* createContainerInSandbox(
  context: UrfaveContext,
  pod: string,
  path: string,
  shouldPull: boolean,
): ShellProgram<string> {
  const config = withErrorContext('creating container', () => loadContainerConfig(context, path));
  const { image } = config.image;
  if (shouldPull) {
    writeLogrusLine(context.call, 'info', `Pulling container image: ${image}`);
    yield* pullImage(context, getImageService(context), image, yield* readRegistryCredentials(context));
  }
  return withErrorContext('creating container', () => getRuntimeService(context).createContainer(pod, config));
}

function checkPull({ flags }: UrfaveContext): void {
  if (flags.bool('no-pull') && flags.bool('with-pull'))
    throw new UrfaveCommandError('conflict: no-pull and with-pull are both set');
}

export const create: UrfaveAction = function* (context) {
  const { call, flags, args } = context;
  const [pod = '', container = '', sandbox = ''] = args;
  if (args.length !== 3) return context.showHelp();
  checkPull(context);
  withErrorContext('creating container', () => loadSandboxConfig(context, sandbox));
  call.out.push(`${yield* createContainerInSandbox(context, pod, container, flags.bool('with-pull'))}\n`);
};

function startAndPrintId(context: UrfaveContext, id: string): void {
  withErrorContext(`starting the container ${JSON.stringify(id)}`, () => getRuntimeService(context).startContainer(id));
  context.call.out.push(`${id}\n`);
}

export const start: UrfaveAction = (context) => {
  requireId(context);
  for (const id of context.args) startAndPrintId(context, id);
};

export const run: UrfaveAction = function* (context) {
  const [container = '', sandbox = ''] = context.args;
  if (context.args.length !== 2) return context.showHelp();
  checkPull(context);
  const pod = withErrorContext('running container', () => runSandbox(context, sandbox));
  startAndPrintId(context, yield* createContainerInSandbox(context, pod, container, !context.flags.bool('no-pull')));
};
