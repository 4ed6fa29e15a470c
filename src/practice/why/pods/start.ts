// Why the kubelet cannot create a container: its image, its environment or its security context.
import type { Container } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import { explainMissingImage } from '#lib/unsimulated/index.ts';
import { nodeNameOf } from '#linux/host/index.ts';
import { findImageNotice, getPullAuthError, lookUpImage } from '#node/containers/index.ts';
import { buildContainerEnv } from '#node/kubelet/environment.ts';
import { hasImage } from '#node/kubelet/images.ts';
import { ContainerConfigError, isRunning, type PodSyncContext } from '#node/kubelet/podSyncContext.ts';
import { registryCredentialsFor } from '#node/kubelet/pullSecrets.ts';
import { resolveImageFromHost } from '#node/kubelet/registryConnection.ts';
import { verifyRunAsNonRoot, verifySecurityProfiles } from '#node/kubelet/security.ts';
import { findLimitCause } from '../limits.ts';
import {
  containerField,
  describeStep,
  explainMissingObject,
  locatePodField,
  quoteMessage,
  withSteps,
} from '../objects.ts';
import { printingError, sentence } from '../steps.ts';
import type { Answer, Location, WhyContext } from '../types.ts';
import { explainReference } from './references.ts';

/** Returns undefined unless the container waits because of an error before its start. */
export function explainStart(sync: PodSyncContext, container: Container, context: WhyContext): Answer | undefined {
  const slot = getOwn(sync.record.containers, container.name);
  const reason = slot?.waiting.reason ?? '';
  if (isRunning(slot, sync.now) || !/Image|^CreateContainer/.test(reason)) return undefined;
  const params = { container: container.name, name: sync.pod.metadata.name, image: container.image ?? '' };
  const at = (field: string): Location =>
    locatePodField(sync.pod, `${containerField(sync.pod, container)}.${field}`, context);
  return reason.includes('Image')
    ? withSteps(
        [
          printingError(
            describeStep(sentence('pods.noImage', params), sync.pod, /ErrImage|ImagePullBackOff|InvalidImageName/),
          ),
        ],
        explainImage(sync, container, at, context),
      )
    : withSteps(
        [printingError(describeStep(sentence('pods.notCreated', params), sync.pod, reason))],
        explainEnvironment(sync, container, at, context) ?? explainSecurity(sync, container, at, context),
      );
}

type ContainerLocator = (field: string) => Location;

function explainImage(sync: PodSyncContext, container: Container, at: ContainerLocator, context: WhyContext): Answer {
  const { image: text = '', imagePullPolicy } = container;
  const node = nodeNameOf(sync.host);
  const blame = (key: string, ...where: Location[]): Answer => ({
    steps: [],
    cause: { text: sentence(`pods.${key}`, { image: text, node }), where },
  });
  const image = lookUpImage(text);
  if ('invalid' in image) return blame('imageInvalid', at('image'));
  if (imagePullPolicy === 'Never')
    return hasImage(sync, image.name) ? { steps: [] } : blame('neverPull', at('imagePullPolicy'), at('image'));

  const { isSandbox, setupImages } = context.cluster.state;
  const notice = (isSandbox || !explainMissingImage(text)) && findImageNotice(text, { isSandbox, setupImages });
  const limit = notice && findLimitCause([notice]);
  if (limit) return { steps: [], cause: { ...limit, where: [at('image')] } };
  if ('error' in image)
    return blame(explainMissingImage(text) ? 'imageUnknown' : image.lacksTag ? 'noTag' : 'noRepository', at('image'));

  if ('error' in resolveImageFromHost(sync.host, text, sync.context))
    return { steps: [], next: { about: 'node', name: node, pod: sync.pod } };
  if (getPullAuthError(image, registryCredentialsFor(sync)) === undefined) return { steps: [] };

  const { namespace } = sync.pod.metadata;
  const field = locatePodField(sync.pod, 'imagePullSecrets', context);
  const secrets = (sync.spec.imagePullSecrets ?? []).map(({ name = '' }) => ({ kind: 'Secret', name, namespace }));
  const missing = secrets.find(({ name }) => !context.client.find('secrets', name, namespace));
  if (missing) return explainMissingObject({ ...missing, resource: 'secrets' }, field, context);

  const account = {
    kind: 'ServiceAccount',
    name: sync.spec.serviceAccountName ?? '',
    namespace,
    field: 'imagePullSecrets',
  };
  if (secrets.length === 0) return blame('noCredentials', field, account);

  return blame(registryCredentialsFor(sync).length > 0 ? 'wrongCredentials' : 'secretType', ...secrets, field);
}

function findConfigError(verify: () => unknown): string | undefined {
  try {
    verify();
    return undefined;
  } catch (error) {
    if (error instanceof ContainerConfigError) return error.message;
    throw error;
  }
}

export const hasEnvironmentError = (sync: PodSyncContext, container: Container): boolean =>
  findConfigError(() => buildContainerEnv(sync, container)) !== undefined;

/** Builds the environment with one entry at a time, to find the one that fails. */
function explainEnvironment(
  sync: PodSyncContext,
  container: Container,
  at: ContainerLocator,
  context: WhyContext,
): Answer | undefined {
  const { namespace } = sync.pod.metadata;
  const fails = (only: Partial<Container>): boolean =>
    hasEnvironmentError(sync, { ...container, env: [], envFrom: [], ...only });
  for (const [index, source] of (container.envFrom ?? []).entries()) {
    if (!fails({ envFrom: [source] })) continue;
    const [resource, field] = source.configMapRef
      ? (['configmaps', 'configMapRef'] as const)
      : (['secrets', 'secretRef'] as const);
    const reference = { resource, name: source[field]?.name ?? '', namespace, keys: [] };
    return explainReference(reference, () => at(`envFrom[${index}].${field}.name`), context);
  }
  for (const [index, variable] of (container.env ?? []).entries()) {
    if (!fails({ env: [variable] })) continue;
    const [resource, field] = variable.valueFrom?.configMapKeyRef
      ? (['configmaps', 'configMapKeyRef'] as const)
      : (['secrets', 'secretKeyRef'] as const);
    const selector = variable.valueFrom?.[field];
    if (!selector) return { steps: [] };
    const reference = { resource, name: selector.name ?? '', namespace, keys: [selector.key] };
    return explainReference(reference, (part) => at(`env[${index}].valueFrom.${field}.${part}`), context);
  }
  return undefined;
}

function explainSecurity(
  sync: PodSyncContext,
  container: Container,
  at: ContainerLocator,
  context: WhyContext,
): Answer {
  const locateSetting = (isOwn: boolean): Location =>
    isOwn ? at('securityContext') : locatePodField(sync.pod, 'securityContext', context);
  const own = container.securityContext;
  if (findConfigError(() => verifyRunAsNonRoot(sync, container))) {
    const isSet = (own?.runAsUser ?? sync.spec.securityContext?.runAsUser) !== undefined;
    const text = sentence(isSet ? 'pods.rootUser' : 'pods.rootImage', { image: container.image ?? '' });
    return { steps: [], cause: { text, where: [locateSetting((own?.runAsUser ?? own?.runAsNonRoot) !== undefined)] } };
  }
  const error = findConfigError(() => verifySecurityProfiles(sync, container));
  if (!error) return { steps: [] };
  const text = sentence('pods.noProfile', { node: nodeNameOf(sync.host), message: quoteMessage(error) });
  return { steps: [], cause: { text, where: [locateSetting(Boolean(own?.seccompProfile ?? own?.appArmorProfile))] } };
}
