// Names the cause of a crash only if the program's error agrees with a setting of its Pod. Other errors are known only
// to the program.
import type { Container } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import type { NetworkFlow } from '#lib/wire/flow.ts';
import type { PodSyncContext } from '#node/kubelet/podSyncContext.ts';
import { containerUserOf } from '#node/kubelet/security.ts';
import { configSourcesOf } from '#node/kubelet/volumes.ts';
import { containerField, locatePodField, quoteMessage } from '../objects.ts';
import { sentence } from '../steps.ts';
import type { Cause, Location, Sentence, WhyContext } from '../types.ts';

const tokenDirectory = '/var/run/secrets/kubernetes.io/serviceaccount';

export function findCauseInLog(
  sync: PodSyncContext,
  container: Container,
  { log, flows, exitCode }: { log: readonly string[]; flows: readonly NetworkFlow[]; exitCode: number },
  context: WhyContext,
): Cause | undefined {
  const { pod, spec } = sync;
  const at = (field: string): Location => locatePodField(pod, `${containerField(pod, container)}.${field}`, context);
  const blame = (key: string, params: Sentence['params'], ...where: Location[]): Cause => ({
    text: sentence(`exits.${key}`, { container: container.name, ...params }),
    where,
  });
  const tail = log.slice(-8).join('\n');
  const mounts = (container.volumeMounts ?? []).filter(({ mountPath }) => mountPath !== tokenDirectory);
  const hasToken = mounts.length < (container.volumeMounts ?? []).length;
  if (!hasToken && (tail.includes(tokenDirectory) || /localhost:8080|in-cluster config/.test(tail))) {
    const account = {
      kind: 'ServiceAccount',
      name: spec.serviceAccountName ?? 'default',
      namespace: pod.metadata.namespace,
    };
    const field = 'automountServiceAccountToken';
    return blame('noToken', {}, spec[field] === false ? locatePodField(pod, field, context) : { ...account, field });
  }
  if (flows.length > 0) return undefined;
  const command = container.command && !container.args ? 'command' : container.args ? 'args' : undefined;
  if (/address (already )?in use/i.test(tail) && !spec.hostNetwork && (spec.containers ?? []).length > 1)
    return blame('portInUse', {}, locatePodField(pod, 'containers', context));
  if (
    /read-only file system/i.test(tail) &&
    container.securityContext?.readOnlyRootFilesystem &&
    !mounts.some(({ mountPath }) => tail.includes(mountPath) && !log.at(-1)?.includes('/tmp'))
  )
    return blame('readOnly', {}, at('securityContext.readOnlyRootFilesystem'), at('volumeMounts'));
  const user = container.securityContext?.runAsUser ?? spec.securityContext?.runAsUser;
  if (/permission denied/i.test(tail) && user && exitCode !== 126)
    return blame(
      'user',
      { user: containerUserOf(spec, container).uid },
      container.securityContext?.runAsUser ? at('securityContext') : locatePodField(pod, 'securityContext', context),
    );
  const variable = findUnsetVariable(sync, container, tail);
  if (variable) return blame('variable', { variable }, at('env'));
  const line = quoteMessage(log.at(-1) ?? '');
  if (exitCode === 127 && command && line.endsWith('not found')) return blame('notFound', { line }, at(command));
  const source = findBrokenFile(sync, container, tail);
  if (source) return blame('file', { kind: source.kind, name: source.name }, source);
  const hasOtherInputs = mounts.length > 0 || container.envFrom || container.env?.some(({ valueFrom }) => valueFrom);
  return command && !hasOtherInputs ? blame('ownCommand', { code: exitCode }, at(command)) : undefined;
}

/** Finds an environment variable that the program reports as missing, and that the container does not have. */
function findUnsetVariable({ record }: PodSyncContext, container: Container, log: string): string | undefined {
  if (
    !/not (set|specified|defined)|must (be set|specify)|need to specify|is required|unset|unknown "\w+" variable/i.test(
      log,
    )
  )
    return undefined;
  const env = getOwn(record.containers, container.name)?.run?.env ?? {};
  const named = /unknown "(\w+)" variable/.exec(log)?.[1]?.toUpperCase();
  const [first] = named ? [named] : (log.match(/\b[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+\b/g) ?? []);
  return first && !getOwn(env, first) ? first : undefined;
}

/** Finds the ConfigMap or Secret of a file in which the program reports an error with a line number. */
function findBrokenFile({ pod, spec }: PodSyncContext, container: Container, log: string) {
  const path = /(\/[\w./-]+):\d+/.exec(log)?.[1];
  // The entrypoint of the nginx image renders its templates into conf.d.
  const candidates = path ? [path, `${path.replace('/nginx/conf.d/', '/nginx/templates/')}.template`] : [];
  const mount = container.volumeMounts?.findLast(({ mountPath }) =>
    candidates.some((each) => `${each}/`.startsWith(`${mountPath.replace(/\/$/, '')}/`)),
  );
  const volume = spec.volumes?.find(({ name }) => name === mount?.name);
  const [source, other] = volume ? configSourcesOf(volume) : [];
  if (!source || other) return undefined;
  const kind = source.resource === 'secrets' ? 'Secret' : 'ConfigMap';
  return { kind, name: source.name, namespace: pod.metadata.namespace, field: 'data' };
}
