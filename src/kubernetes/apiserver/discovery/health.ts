// The /healthz, /livez and /readyz endpoints. Only the etcd checks can fail, because etcd is a separate process.
import { getOwn } from '#lib/json.ts';
import { noSuchResource } from '../../apimachinery/status.ts';
import type { ApiRequest } from '../../client/index.ts';
import type { ApiHandlerResult } from '../context.ts';

const basic = ['ping', 'log', 'loopback-serving-certificate', 'etcd'];

const hooks = [
  'start-apiserver-admission-initializer',
  'generic-apiserver-start-informers',
  'priority-and-fairness-config-consumer',
  'priority-and-fairness-filter',
  'storage-object-count-tracker-hook',
  'start-apiextensions-informers',
  'start-apiextensions-controllers',
  'crd-informer-synced',
  'start-system-namespaces-controller',
  'peer-endpoint-reconciler-controller',
  'start-cluster-authentication-info-controller',
  'start-kube-apiserver-identity-lease-controller',
  'start-kube-apiserver-identity-lease-garbage-collector',
  'storage-readiness',
  'start-legacy-token-tracking-controller',
  'start-service-ip-repair-controllers',
  'rbac/bootstrap-roles',
  'scheduling/bootstrap-system-priority-classes',
  'priority-and-fairness-config-producer',
  'bootstrap-controller',
  'start-kubernetes-service-cidr-controller',
  'aggregator-reload-proxy-client-cert',
  'start-kube-aggregator-informers',
  'apiservice-status-local-available-controller',
  'apiservice-status-remote-available-controller',
  'apiservice-registration-controller',
  'apiservice-wait-for-first-sync',
  'apiservice-discovery-controller',
  'kube-apiserver-autoregistration',
].map((name) => `poststarthook/${name}`);

const last = [
  'autoregister-completion',
  'poststarthook/apiservice-openapi-controller',
  'poststarthook/apiservice-openapiv3-controller',
];

/** The checks of each endpoint, in output order. */
const checks: Readonly<Record<string, readonly string[]>> = {
  healthz: [...basic, ...hooks, ...last],
  livez: [...basic, ...hooks, ...last],
  readyz: [...basic, 'etcd-readiness', 'informer-sync', ...hooks, ...last, 'shutdown'],
};

const etcdChecks = ['etcd', 'etcd-readiness'];

/** Handles a path such as `/livez` or `/livez/ping`. Returns undefined if the path is not a health endpoint. */
export function handleHealthCheck(
  { path, query }: Pick<ApiRequest, 'path' | 'query'>,
  hasEtcd: boolean,
): ApiHandlerResult | undefined {
  const [, name = '', check] = /^\/(healthz|livez|readyz)(?:\/(.+))?$/.exec(path) ?? [];
  const known = getOwn(checks, name);
  if (!known) return undefined;
  if (check !== undefined && !known.includes(check)) throw noSuchResource();

  const { verbose, exclude } = query ?? {};
  const excluded = [exclude ?? []].flat();
  const failed = hasEtcd ? [] : known.filter((each) => etcdChecks.includes(each) && !excluded.includes(each));
  if (check !== undefined && failed.includes(check))
    return { code: 500, body: 'internal server error: error getting data from etcd: context deadline exceeded' };
  if (check !== undefined || (verbose === undefined && failed.length === 0)) return { code: 200, body: 'ok' };

  const unknown = excluded.filter((each) => !known.includes(each));
  const lines = known.map((each) =>
    failed.includes(each)
      ? `[-]${each} failed: reason withheld\n`
      : `[+]${each} ${excluded.includes(each) ? 'excluded: ok' : 'ok'}\n`,
  );
  const warning =
    unknown.length > 0
      ? `warn: some health checks cannot be excluded: no matches for ${unknown.map((each) => JSON.stringify(each)).join(', ')}\n`
      : '';
  return {
    code: failed.length > 0 ? 500 : 200,
    body: `${lines.join('')}${warning}${name} check ${failed.length > 0 ? 'failed' : 'passed'}\n`,
  };
}
