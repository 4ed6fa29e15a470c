// One reconciliation pass of ingress-nginx over all resources that it watches.
import { formatKlogHeader, type KlogSeverity } from '#lib/go/klog.ts';
import { deepEqual } from '#lib/json.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import { listAnnotationNotices } from '#lib/unsimulated/ingressAnnotations.ts';
import type { IngressControllerState } from '#lib/wire/proxy.ts';
import { keyOf } from '../../../apimachinery/object.ts';
import type { Ingress } from '../../../apis/types.ts';
import {
  type ComponentContext,
  type ComponentInstance,
  type EventToRecord,
  recordEvent,
} from '../../../client/index.ts';
import type { InformerCache } from '../addonController.ts';
import { type ObjectLimit, reportLimits } from '../limitEvents.ts';
import { listReadyEndpoints } from '../services.ts';
import { listIngressPaths, resolveIngressClass } from './classes.ts';
import { buildIngressProxyConfiguration, type IngressResources } from './configuration.ts';
import { fakeCertificate } from './fakeCertificate.ts';
import { isStatusUpToDate, nextStatusSyncAt, resolvePublishedAddresses } from './status.ts';

type KlogWriter = (source: string, text: string, severity?: KlogSeverity) => void;

/** Records an Event and also writes it to the log. */
function recordAndLogEvent(
  { client }: ComponentInstance,
  context: ComponentContext,
  writeLog: KlogWriter,
  event: Pick<EventToRecord, 'involvedObject' | 'reason' | 'message'>,
): void {
  const { kind, apiVersion, metadata } = event.involvedObject;
  const reference = `Kind:${JSON.stringify(kind)}, Namespace:"${metadata.namespace}", Name:"${metadata.name}", UID:"${metadata.uid}", APIVersion:"${apiVersion}", ResourceVersion:"${metadata.resourceVersion}", FieldPath:""`;
  writeLog(
    'event.go:377',
    `Event(v1.ObjectReference{${reference}}): type: 'Normal' reason: '${event.reason}' ${event.message}`,
  );
  recordEvent({ ...context, client }, 'nginx-ingress-controller', { ...event, type: 'Normal' });
}

/** Selects the Ingresses that this controller handles, oldest first. Each new version is reported once. */
function selectOwnIngresses(
  instance: ComponentInstance,
  cache: InformerCache,
  context: ComponentContext,
  writeLog: KlogWriter,
): { own: Ingress[]; seen: IngressControllerState['seen'] } {
  const before = (instance.memory as IngressControllerState | undefined)?.seen ?? {};
  const seen: Record<string, string> = {};
  const own = cache('ingresses.networking.k8s.io').filter((ingress) => {
    const { uid = '', resourceVersion = '' } = ingress.metadata;
    const found = resolveIngressClass(ingress, cache('ingressclasses.networking.k8s.io'), instance.flags);
    const version = 'error' in found ? `not ${ingress.metadata.generation}` : resourceVersion;
    seen[uid] = version;

    const isNew = before[uid] !== version;
    if ('error' in found) {
      if (isNew)
        writeLog(
          'store.go:436',
          `"Ignoring ingress because of error while validating ingress class" ingress="${keyOf(ingress)}" error=${JSON.stringify(found.error)}`,
        );
      return false;
    }

    if (isNew && (before[uid] === undefined || before[uid]?.startsWith('not ')))
      writeLog('store.go:440', `"Found valid IngressClass" ingress="${keyOf(ingress)}" ingressclass="${found.name}"`);
    if (isNew)
      recordAndLogEvent(instance, context, writeLog, {
        involvedObject: ingress,
        reason: 'Sync',
        message: 'Scheduled for sync',
      });

    return ingress.metadata.deletionTimestamp === undefined;
  });
  const age = ({ metadata }: Ingress): string => `${metadata.creationTimestamp} ${keyOf({ metadata })}`;
  return { own: own.sort((a, b) => (age(a) < age(b) ? -1 : 1)), seen };
}

function warnAboutMissingEndpoints({ ingresses, services, slices }: IngressResources, writeLog: KlogWriter): void {
  for (const ingress of ingresses) {
    for (const { backend } of listIngressPaths(ingress)) {
      const { name, port } = backend.service ?? {};
      const key = `${ingress.metadata.namespace}/${name}`;
      if (!services.some((each) => keyOf(each) === key))
        writeLog(
          'controller.go:1114',
          `Error obtaining Endpoints for Service "${key}": no object matching key "${key}" in local store`,
          'W',
        );
      else if (
        listReadyEndpoints(
          { namespace: ingress.metadata.namespace ?? '', name, port: port?.name ?? port?.number },
          { services, slices },
        ).length === 0
      )
        writeLog('controller.go:1220', `Service "${key}" does not have any active Endpoint.`, 'W');
    }
  }
}

/** Updates outdated Ingress statuses if a status sync is due. Otherwise returns the time of the next sync. */
function publishStatus(
  instance: ComponentInstance,
  own: readonly Ingress[],
  cache: InformerCache,
  { now, instances }: ComponentContext,
  writeLog: KlogWriter,
): RequeueAt {
  const addresses = resolvePublishedAddresses(instance, () => instances?.('ingress-nginx') ?? [], cache('services'));
  const waiting = own.filter((each) => !isStatusUpToDate(each, addresses));
  if (waiting.length === 0) return undefined;
  const next = nextStatusSyncAt(instance, now);
  if (next > now) return next;
  for (const ingress of waiting) {
    const { namespace, name } = ingress.metadata;
    const before = ingress.status?.loadBalancer?.ingress;
    writeLog(
      'status.go:311',
      `"updating Ingress status" namespace="${namespace}" ingress="${name}" currentValue=${JSON.stringify(before ?? null)} newValue=${JSON.stringify(addresses)}`,
    );
    instance.client.updateStatus('ingresses.networking.k8s.io', ingress, (draft) =>
      Object.assign(draft, { status: { loadBalancer: addresses.length > 0 ? { ingress: addresses } : {} } }),
    );
  }
  return undefined;
}

/**
 * Serializes the part of the configuration that is in nginx.conf. Services and endpoints are excluded because they are
 * updated without a reload.
 */
const serializeStaticConfig = (proxy: IngressControllerState['proxy']): string =>
  JSON.stringify(proxy, (name, value) => (name === 'endpoints' || name === 'service' ? undefined : value));

const listLimits = (involvedObject: Ingress): ObjectLimit[] =>
  listAnnotationNotices(involvedObject.metadata.annotations).map((notice) => ({ involvedObject, notice }));

export function sync(instance: ComponentInstance, cache: InformerCache, context: ComponentContext): RequeueAt {
  const { flags, pod, since, log } = instance;
  const writeLog: KlogWriter = (source, text, severity = 'I') =>
    log(`${formatKlogHeader(severity, context.now, 7, source)} ${text}`);
  const before = instance.memory as IngressControllerState | undefined;
  const { own, seen } = selectOwnIngresses(instance, cache, context, writeLog);
  const services = cache('services');
  const slices = cache('endpointslices.discovery.k8s.io');
  const [namespace = '', name = ''] = (flags.text('default-backend-service') ?? '').split('/');
  const fallback = services.find((each) => keyOf(each) === `${namespace}/${name}`);
  const resources: IngressResources = {
    ingresses: own,
    services,
    slices,
    secrets: cache('secrets'),
    settings: cache('configmaps').find((each) => keyOf(each) === flags.text('configmap'))?.data ?? {},
    fakeCertificate: before?.fakeCertificate ?? fakeCertificate(pod.metadata.uid ?? '', since),
    ...(fallback
      ? {
          defaultBackend: {
            name: 'upstream-default-backend',
            weight: 1,
            endpoints: listReadyEndpoints(
              { namespace, name, port: fallback.spec.ports![0]!.port },
              { services, slices },
            ),
          },
        }
      : {}),
  };
  const proxy = buildIngressProxyConfiguration(resources);
  if (!deepEqual(before?.proxy, proxy)) {
    warnAboutMissingEndpoints(resources, writeLog);
    if (!before || serializeStaticConfig(before.proxy) !== serializeStaticConfig(proxy)) {
      writeLog('controller.go:217', '"Configuration changes detected, backend reload required"');
      writeLog('controller.go:231', '"Backend successfully reloaded"');
      recordAndLogEvent(instance, context, writeLog, {
        involvedObject: pod,
        reason: 'RELOAD',
        message: 'NGINX reload triggered due to a change in configuration',
      });
    }
  }

  const used: Record<string, string> = {};
  for (const ingress of own.filter(
    ({ metadata }) => metadata.annotations?.['nginx.ingress.kubernetes.io/canary'] !== 'true',
  ))
    for (const { host, path } of listIngressPaths(ingress)) used[`${host} ${path}`] ??= keyOf(ingress);

  const limits = reportLimits(instance, context, 'nginx-ingress-controller', own.flatMap(listLimits), before?.limits);
  const memory: IngressControllerState = { proxy, fakeCertificate: resources.fakeCertificate, seen, pathOwners: used };
  if (limits.length > 0) memory.limits = limits;
  if (!deepEqual(before, memory)) instance.memory = memory;
  return publishStatus(instance, own, cache, context, writeLog);
}
