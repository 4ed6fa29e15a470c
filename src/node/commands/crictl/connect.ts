// Selects crictl's runtime endpoint: from flags, environment variables, the configuration file, or else the first
// default endpoint that responds.
import { formatUnknownServiceError, type ImageService, type RuntimeService } from '../../runtime/index.ts';
import { type HostContainerRuntime, machineOf } from '../commandEnvironment.ts';
import { dialRuntimeSocket } from '../containerdClient.ts';
import { writeLogrusLine } from '../logrus.ts';
import { UrfaveCommandError, type UrfaveContext } from '../urfave/index.ts';
import { readConfig } from './config.ts';
import { withErrorContext } from './errors.ts';

const defaultEndpoints = [
  'unix:///run/containerd/containerd.sock',
  'unix:///run/crio/crio.sock',
  'unix:///var/run/cri-dockerd.sock',
];

type RuntimeConnection = HostContainerRuntime & { isDocker: boolean };

/** Looks for the configuration file, as crictl does before every command. A file specified with --config must exist. */
export function checkConfig({ call, global }: Pick<UrfaveContext, 'call' | 'global'>): void {
  const path = global.string('config');
  if (call.shell.machine.files.stat(call.shell.resolve(path))) {
    if (global.isSet('config')) withErrorContext('load config file', () => readConfig(call, path));
    return;
  }
  writeLogrusLine(
    call,
    'warning',
    `Config ${JSON.stringify(path)} does not exist, trying next: "/usr/bin/crictl.yaml"`,
  );
  if (global.isSet('config'))
    throw new UrfaveCommandError('load config file: stat /usr/bin/crictl.yaml: no such file or directory');
}

function endpointOf({ call, global }: UrfaveContext, name: 'runtime-endpoint' | 'image-endpoint'): string | undefined {
  if (global.isSet(name)) return global.string(name);
  try {
    return String(readConfig(call, global.string('config'))[name] ?? '') || undefined;
  } catch (error) {
    // An invalid configuration file is treated as missing.
    if (error instanceof UrfaveCommandError) return undefined;
    throw error;
  }
}

/** Connects to an endpoint. The client requests the version first, so an unavailable runtime fails here. */
export function connect(
  { call }: Pick<UrfaveContext, 'call'>,
  endpoint: string,
  api: 'runtime' | 'image',
): RuntimeConnection {
  if (/^tcp:/.test(endpoint)) throw new UrfaveCommandError('only support unix socket endpoint');
  const path = endpoint.replace(/^unix:\/\//, '');
  const found = dialRuntimeSocket(machineOf(call), path);
  if ('runtime' in found && found.supportsCri)
    return { ...found.runtime, isDocker: path.endsWith('/cri-dockerd.sock') };
  const error =
    'runtime' in found
      ? formatUnknownServiceError(api)
      : `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${path}: connect: ${found.error}"`;
  throw new UrfaveCommandError(
    `validate service connection: validate CRI v1 ${api} API for endpoint ${JSON.stringify(endpoint)}: ${error}`,
  );
}

/** Tries the default endpoints when none is configured. */
function tryDefaultEndpoints(context: UrfaveContext, api: 'runtime' | 'image'): RuntimeConnection {
  const { call } = context;
  const settings = `${api === 'image' ? 'Image' : 'runtime'} connect using default endpoints: [${defaultEndpoints.join(' ')}].`;
  writeLogrusLine(
    call,
    'warning',
    `${settings} As the default settings are now deprecated, you should set the endpoint instead.`,
  );
  let last: UrfaveCommandError | undefined;
  for (const endpoint of defaultEndpoints) {
    try {
      return connect(context, endpoint, api);
    } catch (error) {
      if (!(error instanceof UrfaveCommandError)) throw error;
      writeLogrusLine(call, 'error', error.message);
      last = error;
    }
  }
  throw last;
}

function connectToService(context: UrfaveContext, api: 'runtime' | 'image'): RuntimeConnection {
  const own = api === 'image' ? endpointOf(context, 'image-endpoint') : undefined;
  const endpoint = own || endpointOf(context, 'runtime-endpoint');
  if (endpoint === '') throw new UrfaveCommandError(`--${api}-endpoint is not set`);
  return endpoint === undefined ? tryDefaultEndpoints(context, api) : connect(context, endpoint, api);
}

export const connectStreamingRuntime = (context: UrfaveContext): RuntimeConnection =>
  connectToService(context, 'runtime');
export const getRuntimeService = (context: UrfaveContext): RuntimeService =>
  connectToService(context, 'runtime').runtime;
export const getImageService = (context: UrfaveContext): ImageService => connectToService(context, 'image').images;
