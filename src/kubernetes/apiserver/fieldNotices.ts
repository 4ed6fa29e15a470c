// Reports the API fields that are validated and stored, but that no simulated component acts on.
import { getOwn, type Json } from '#lib/json.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { listAnnotationNotices } from '#lib/unsimulated/ingressAnnotations.ts';
import { podSpecPath } from '../apis/podSpecs.ts';
import { listCertManagerNotices } from './certManagerNotices.ts';
import type { ApiServerState } from './context.ts';

const containersOf = ({ containers, initContainers }: Json): Json[] => [
  ...(containers ?? []),
  ...(initContainers ?? []),
];

function listContainerFields(container: Json): string[] {
  const { restartPolicyRules, lifecycle, securityContext, livenessProbe, readinessProbe, startupProbe } = container;
  const handlers = [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop];
  return [
    ...(restartPolicyRules?.length ? ['the container field restartPolicyRules'] : []),
    ...(lifecycle?.stopSignal ? ['the container field lifecycle.stopSignal'] : []),
    ...(securityContext?.procMount === 'Unmasked' ? ['the container field securityContext.procMount'] : []),
    ...(handlers.some((each) => each?.httpGet?.protocol) ? ['the field httpGet.protocol'] : []),
    ...(handlers.some((each) => each?.grpc?.mode) ? ['the probe field grpc.mode'] : []),
  ];
}

/** A volume, its sources and their items can each name the owner of their files. */
const namesOwner = (value: Json): boolean =>
  value?.defaultUser !== undefined ||
  value?.user !== undefined ||
  [...(value?.items ?? []), ...(value?.sources ?? []).flatMap(Object.values)].some(namesOwner);

const listVolumeFields = ({ emptyDir, configMap, secret, downwardAPI, projected }: Json): string[] => [
  ...(emptyDir?.mode === undefined ? [] : ['the volume field emptyDir.mode']),
  ...([configMap, secret, downwardAPI, projected].some(namesOwner) ? ["the owner of a volume's files"] : []),
];

const listPodSpecFields = (spec: Json): string[] => [
  ...containersOf(spec).flatMap(listContainerFields),
  ...(spec.volumes ?? []).flatMap(listVolumeFields),
];

/** The fields of `spec`, by resource. */
const specFields: Readonly<Record<string, readonly string[]>> = {
  persistentvolumeclaims: ['dataSource'],
  services: ['loadBalancerSourceRanges', 'trafficDistribution'],
};

function listUnsupportedFields(resource: string, object: Json): string[] {
  const podSpec = podSpecPath(resource)?.reduce((value: Json, name) => value?.[name], object);
  if (podSpec) return listPodSpecFields(podSpec);
  return (getOwn(specFields, resource) ?? [])
    .filter((name) => object.spec?.[name] && object.spec[name].length !== 0)
    .map((name) => `the ${object.kind} field spec.${name}`);
}

/** Call with a validated object that is about to be stored. The user's next command prints the notices. */
export function recordFieldNotices(state: ApiServerState, resource: string, object: Json): void {
  const notices = [
    ...listUnsupportedFields(resource, object).map((subject) => formatLimitNotice(subject)),
    ...listCertManagerNotices(resource, object),
    ...(resource === 'ingresses.networking.k8s.io' ? listAnnotationNotices(object.metadata.annotations ?? {}) : []),
  ];
  for (const notice of notices.map((line) => line.trimEnd()))
    if (!state.notices?.includes(notice)) state.notices = [...(state.notices ?? []), notice];
}
