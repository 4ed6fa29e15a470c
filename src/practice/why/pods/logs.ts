// Names the cause of a crash only if the program's error agrees with a setting of its Pod. Other errors are known only
// to the program.
import type { Container, VolumeMount } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import type { NetworkFlow } from '#lib/wire/flow.ts';
import type { PodSyncContext } from '#node/kubelet/podSyncContext.ts';
import { configSourcesOf } from '#node/kubelet/volumes.ts';
import { containerField, locatePodField, quoteMessage } from '../objects.ts';
import { sentence } from '../steps.ts';
import type { Cause, Location, Sentence, WhyContext } from '../types.ts';

const tokenDirectory = '/var/run/secrets/kubernetes.io/serviceaccount';

interface Crash {
  sync: PodSyncContext;
  container: Container;
  /** The last lines of the log. */
  lines: readonly string[];
  exitCode: number;
  /** The container's mounts, without that of its token. */
  mounts: readonly VolumeMount[];
  /** The field that has the container's own command line, if it does not run the image's. */
  command: 'command' | 'args' | undefined;
  inPod(field: string): Location;
  inContainer(field: string): Location;
  blame(key: string, params: Sentence['params'], ...where: Location[]): Cause;
}

export function findCauseInLog(
  sync: PodSyncContext,
  container: Container,
  { log, flows, exitCode }: { log: readonly string[]; flows: readonly NetworkFlow[]; exitCode: number },
  context: WhyContext,
): Cause | undefined {
  const inPod = (field: string): Location => locatePodField(sync.pod, field, context);
  const crash: Crash = {
    sync,
    container,
    lines: log.slice(-8),
    exitCode,
    mounts: (container.volumeMounts ?? []).filter(({ mountPath }) => mountPath !== tokenDirectory),
    command: container.args ? 'args' : container.command && 'command',
    inPod,
    inContainer: (field) => inPod(`${containerField(sync.pod, container)}.${field}`),
    blame: (key, params, ...where) => ({
      text: sentence(`exits.${key}`, { container: container.name, ...params }),
      where,
    }),
  };
  // After a connection, any error may be a consequence of its response.
  const rules = flows.length > 0 ? [findMissingToken] : localRules;
  return rules.map((rule) => rule(crash)).find(Boolean);
}

function findMissingToken({
  sync: { pod, spec, context },
  container,
  lines,
  mounts,
  inPod,
  blame,
}: Crash): Cause | undefined {
  const needsToken = lines.some(
    (line) => line.includes(tokenDirectory) || /localhost:8080.*(did you specify|\/api\b)|in-cluster config/.test(line),
  );
  if (!needsToken || mounts.length < (container.volumeMounts ?? []).length) return undefined;
  const field = 'automountServiceAccountToken';
  const account = {
    kind: 'ServiceAccount',
    name: spec.serviceAccountName ?? 'default',
    namespace: pod.metadata.namespace,
    field,
  };
  // A Pod keeps its volumes after the ServiceAccount has been repaired.
  if (
    spec[field] !== false &&
    context.client.find('serviceaccounts', account.name, account.namespace)?.[field] !== false
  )
    return undefined;
  return blame('noToken', {}, spec[field] === false ? inPod(field) : account);
}

function findPortConflict({ sync: { spec }, lines, inPod, blame }: Crash): Cause | undefined {
  if (!lines.some((line) => /address (already )?in use/i.test(line))) return undefined;
  if (spec.hostNetwork) return blame('hostPortInUse', {}, inPod('hostNetwork'));
  return (spec.containers ?? []).length > 1 ? blame('portInUse', {}, inPod('containers')) : undefined;
}

/** Returns the path in the last line that has this error. A line starts with the name of the program. */
const findPathOfError = ({ lines }: Crash, error: RegExp): string | undefined =>
  lines
    .findLast((line) => error.test(line))
    ?.match(/(?<=[\s"'`])\/[\w./-]*[\w/]/g)
    ?.at(-1);

const findMount = ({ mounts }: Crash, path: string): VolumeMount | undefined =>
  mounts
    .filter(({ mountPath }) => `${path}/`.startsWith(`${mountPath.replace(/\/$/, '')}/`))
    .sort((a, b) => b.mountPath.length - a.mountPath.length)[0];

/** Locates the ConfigMap or Secret of a mount, if it has exactly one. */
function locateSource({ sync: { pod, spec } }: Crash, mount: VolumeMount | undefined) {
  const volume = spec.volumes?.find(({ name }) => name === mount?.name);
  const [source, other] = volume ? configSourcesOf(volume) : [];
  if (!source || other) return undefined;
  const kind = source.resource === 'secrets' ? 'Secret' : 'ConfigMap';
  return { kind, name: source.name, namespace: pod.metadata.namespace, field: 'data' };
}

function findReadOnlyPath(crash: Crash): Cause | undefined {
  const { container, inContainer, blame } = crash;
  const path = findPathOfError(crash, /read-only file system(?!\?)/i);
  if (path === undefined) return undefined;
  const mount = findMount(crash, path);
  if (mount) return blame('readOnlyMount', { path, volume: mount.name }, inContainer('volumeMounts'));
  return container.securityContext?.readOnlyRootFilesystem
    ? blame('readOnly', { path }, inContainer('securityContext.readOnlyRootFilesystem'), inContainer('volumeMounts'))
    : undefined;
}

function findDeniedUser({
  sync: { spec },
  container,
  lines,
  exitCode,
  inPod,
  inContainer,
  blame,
}: Crash): Cause | undefined {
  const own = container.securityContext?.runAsUser;
  const user = own ?? spec.securityContext?.runAsUser;
  if (!user || exitCode === 126 || !lines.some((line) => /permission denied/i.test(line))) return undefined;
  return blame('user', { user }, own ? inContainer('securityContext') : inPod('securityContext'));
}

/** Finds an environment variable that the program reports as missing, and that the container does not have. */
function findUnsetVariable({ sync: { record }, container, lines, inContainer, blame }: Crash): Cause | undefined {
  const log = lines.join('\n');
  const { env = {}, argv = [] } = getOwn(record.containers, container.name)?.run ?? {};
  const script = argv.join(' ');
  const read = (script.match(/(?<=\$\{?)[A-Z]\w+/g) ?? []).filter(
    (name) => log.includes(name) && !script.includes(`${name}=`),
  );
  const isReported = /not (set|specified|defined)|must (be set|specify)|need to specify|is required|unset/i.test(log);
  const inTemplate = /unknown "(\w+)" variable/.exec(log)?.[1]?.toUpperCase();
  const named = inTemplate ?? (isReported ? /\b[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+\b/.exec(log)?.[0] : undefined);
  const variable = [...read, named].find((name) => name !== undefined && !getOwn(env, name));
  return variable ? blame('variable', { variable }, inContainer(container.envFrom ? 'envFrom' : 'env')) : undefined;
}

function findMissingProgram({ lines, exitCode, command, inContainer, blame }: Crash): Cause | undefined {
  const line = quoteMessage(lines.at(-1) ?? '');
  return exitCode === 127 && command && line.endsWith('not found')
    ? blame('notFound', { line }, inContainer(command))
    : undefined;
}

function findMissingFile(crash: Crash): Cause | undefined {
  const { mounts, command, inContainer, blame } = crash;
  const path = findPathOfError(
    { ...crash, lines: crash.lines.slice(-2) },
    /no such file or directory|nonexistent directory/i,
  );
  if (path === undefined) return undefined;
  const mount = findMount(crash, path);
  const source = locateSource(crash, mount);
  const where = [inContainer('volumeMounts'), ...(command ? [inContainer(command)] : []), ...(source ? [source] : [])];
  if (mount) return blame('notInVolume', { path, volume: mount.name, mountPath: mount.mountPath }, ...where);
  const paths = mounts.map(({ mountPath }) => mountPath).join(', ');
  return blame(paths ? 'mountedElsewhere' : 'noFile', { path, paths }, ...where);
}

/** Finds the ConfigMap or Secret of a file in which the program reports an error with a line number. */
function findBrokenFile(crash: Crash): Cause | undefined {
  const path = /(\/[\w./-]+):\d+/.exec(crash.lines.slice(-2).join('\n'))?.[1];
  if (path === undefined) return undefined;
  // The entrypoint of the nginx image renders its templates into conf.d.
  const template = `${path.replace('/nginx/conf.d/', '/nginx/templates/')}.template`;
  const source = locateSource(crash, findMount(crash, template) ?? findMount(crash, path));
  return source && crash.blame('file', { kind: source.kind, name: source.name }, source);
}

/** If the container's own spec is its only input, the mistake is in that spec. */
function findOwnFailure({ container, mounts, command, exitCode, inContainer, blame }: Crash): Cause | undefined {
  if (!command || mounts.length > 0 || container.envFrom || container.env?.some(({ valueFrom }) => valueFrom))
    return undefined;
  const readsVariables =
    container.env || [...(container.command ?? []), ...(container.args ?? [])].some((word) => /\$\{?[A-Z]/.test(word));
  return blame('ownCommand', { code: exitCode }, inContainer(command), ...(readsVariables ? [inContainer('env')] : []));
}

const localRules = [
  findMissingToken,
  findPortConflict,
  findReadOnlyPath,
  findDeniedUser,
  findUnsetVariable,
  findMissingProgram,
  findMissingFile,
  findBrokenFile,
  findOwnFailure,
];
