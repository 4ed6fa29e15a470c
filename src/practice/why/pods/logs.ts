// Names the cause of a crash only if the program's error agrees with a setting of its Pod. Other errors are known only
// to the program.

import { lookupCommand } from '#clients/kubectl/grammar/commands.ts';
import { FlagSet } from '#clients/kubectl/grammar/flagTypes.ts';
import type { Container, VolumeMount } from '#kubernetes/apis/types.ts';
import { isLoopbackAddress } from '#lib/formats/ip.ts';
import { getOwn } from '#lib/json.ts';
import { escapeRegExp, textBefore } from '#lib/strings.ts';
import type { NetworkFlow } from '#lib/wire/flow.ts';
import { containerKindOf, type PodSyncContext } from '#node/kubelet/podSyncContext.ts';
import { configSourcesOf } from '#node/kubelet/volumes.ts';
import { containerField, locatePodField, quoteMessage } from '../objects.ts';
import { sentence } from '../steps.ts';
import type { Cause, Location, Sentence, WhyContext } from '../types.ts';

const tokenDirectory = '/var/run/secrets/kubernetes.io/serviceaccount';

interface Crash {
  sync: PodSyncContext;
  container: Container;
  log: readonly string[];
  /** The last lines of the log. */
  lines: readonly string[];
  exitCode: number;
  flows: readonly NetworkFlow[];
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
    log,
    lines: log.slice(-8),
    exitCode,
    flows,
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
  const rules = flows.length > 0 ? [findMissingToken, findLaterServer] : localRules;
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

const listArguments = ({ command = [], args = [] }: Container): string[] => [...command, ...args];

/** Lists the containers that start only after this one has completed. There are none unless it is an ordinary init container. */
function listLaterContainers({ sync: { spec }, container }: Crash): Container[] {
  if (containerKindOf(spec, container) !== 'init') return [];
  const all = [...(spec.initContainers ?? []), ...(spec.containers ?? [])];
  return all.slice(all.findIndex(({ name }) => name === container.name) + 1);
}

/** A later container has never run, so only its spec can show that it writes the file: a redirection, or a log directory. */
function findLaterWriter(crash: Crash, mount: VolumeMount, path: string): Container | undefined {
  const inVolume = path.slice(mount.mountPath.replace(/\/$/, '').length);
  return listLaterContainers(crash).find((later) =>
    later.volumeMounts?.some(({ name, mountPath, readOnly }) => {
      if (name !== mount.name || readOnly) return false;
      const file = mountPath.replace(/\/$/, '') + inVolume;
      const write = new RegExp(`(>|\\btee( -a)?|\\btouch) *["']?${escapeRegExp(file)}(?![\\w./-])`);
      const isImageLog = !later.command && /^\/var\/log\/.*\.log$/.test(file);
      return isImageLog || write.test(listArguments(later).join(' '));
    }),
  );
}

/** Before an ordinary init container, only a sidecar can have opened a port of the Pod. */
function findLaterServer(crash: Crash): Cause | undefined {
  const { sync, flows, inContainer, blame } = crash;
  const later = listLaterContainers(crash);
  const hasSidecar = sync.spec.initContainers?.some((each) => each.restartPolicy === 'Always' && !later.includes(each));
  const flow = flows.at(-1);
  if (later.length === 0 || hasSidecar || sync.spec.hostNetwork) return undefined;
  if (flow?.outcome !== 'refused' || !isLoopbackAddress(flow.destination.ip)) return undefined;

  return blame('laterServer', { port: flow.destination.port }, inContainer('restartPolicy'));
}

/** The commands of kubectl that pass the words after `--` to a container. */
const generators = ['run', 'create deployment', 'create job', 'create cronjob'];

/** Other programs share most short flags with kubectl, so only the usual ones count. */
function isKubectlFlag(flag: string): boolean {
  if (!flag.startsWith('--')) return /^-[nol]$/.test(flag);
  return generators.flatMap((name) => lookupCommand(name) ?? []).some((each) => new FlagSet(each).named(flag.slice(2)));
}

function findKubectlFlag({ container, log, command, inContainer, blame }: Crash): Cause | undefined {
  const words = log
    .filter((line) => /\b(invalid|illegal|unknown|unrecognized|not defined)\b/i.test(line))
    .flatMap((line) => line.replace(/option(?: --|:) '?(\w)'?$/, '-$1').split(/[\s='"‘’`:,]+/));
  const flags = listArguments(container)
    .map((word) => textBefore(word, '='))
    .filter(isKubectlFlag);
  const flag = flags.find((each) => words.includes(each));

  return command && flag ? blame('kubectlFlag', { flag }, inContainer(command)) : undefined;
}

function findMissingFile(crash: Crash): Cause | undefined {
  const { mounts, command, inContainer, blame } = crash;
  const path = findPathOfError(
    { ...crash, lines: crash.lines.slice(-2) },
    /no such file or directory|nonexistent directory/i,
  );
  if (path === undefined) return undefined;
  const mount = findMount(crash, path);
  const writer = mount && findLaterWriter(crash, mount, path);
  if (writer) return blame('laterWriter', { path, writer: writer.name }, inContainer('restartPolicy'));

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
  const readsVariables = container.env || listArguments(container).some((word) => /\$\{?[A-Z]/.test(word));
  return blame('ownCommand', { code: exitCode }, inContainer(command), ...(readsVariables ? [inContainer('env')] : []));
}

const localRules = [
  findKubectlFlag,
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
