// Admission webhooks: the API server calls each matching webhook over the simulated network, and the webhook's
// failurePolicy decides the outcome if the call fails.
import { checkJson } from '#lib/go/goJson.ts';
import type { Json } from '#lib/json.ts';
import { findServerCertificateError } from '#lib/pki/certificateVerification.ts';
import { seededUuid } from '#lib/sim/index.ts';
import { dialErrorMessages, type PortListener } from '#lib/wire/index.ts';
import { applyJsonPatch } from '../../../apimachinery/jsonPatch.ts';
import { createApiError, internalError, type StatusReason } from '../../../apimachinery/status.ts';
import type { MutatingWebhook, ServiceReference, ValidatingWebhook } from '../../../apis/types.ts';
import { type AdmissionPlugin, type AdmissionRequest, createAdmissionReader } from '../types.ts';
import { matchesConditions } from './evaluation.ts';
import { matchesAdmissionRequest } from './matching.ts';
import { buildPolicyVariables, toAdmissionReviewRequest } from './variables.ts';

type Webhook = MutatingWebhook | ValidatingWebhook;

/** Builds the webhook's URL as client-go does, without a trailing slash in the path. */
function addressOf({ clientConfig: { service, url }, timeoutSeconds = 10 }: Webhook): { origin: string; path: string } {
  const given = service
    ? `https://${service.name}.${service.namespace}.svc:${service.port ?? 443}/${service.path ?? ''}`
    : url!;
  const [, origin = '', path = ''] = /^(https:\/\/[^/?#]*)([^?#]*)/.exec(given) ?? [];
  return { origin, path: `/${path.split('/').filter(Boolean).join('/')}?timeout=${timeoutSeconds}s` };
}

/** Connects to the webhook and returns its listener, or an error message. */
function connectToWebhook(
  request: AdmissionRequest,
  service: ServiceReference | undefined,
  origin: string,
): PortListener | string {
  const { find } = createAdmissionReader(request);
  const { options } = request.context.server;
  const known = service && find('services', service.name, service.namespace);
  if (service && !known) return `service ${JSON.stringify(service.name)} not found`;

  const { hostname, port } = new URL(origin);
  const host = service ? (known?.spec.clusterIP as string) : hostname;
  const named = options.lookUp?.(host) ?? { ip: host };
  if ('error' in named) return `dial tcp: ${named.error}`;

  const { ip } = named;
  const found = options.connect?.(ip, Number(port || 443)) ?? { outcome: 'refused' as const };
  return found.outcome === 'open'
    ? found.listener
    : `dial tcp ${ip}:${port || 443}: ${dialErrorMessages[found.outcome]}`;
}

/** The client's error message for a response that is not an API Status (upstream: NewGenericServerResponse). */
const formatHttpError = (status: number, body: string): string =>
  status === 404
    ? 'the server could not find the requested resource'
    : `an error on the server (${JSON.stringify(body.trim())}) has prevented the request from succeeding`;

/**
 * Validates an AdmissionReview response and returns an error message, or undefined if it is valid. A v1beta1 review
 * only needs to contain a response.
 */
function validateReviewResponse(
  { apiVersion = '', kind = '', response }: Json,
  uid: string,
  version: string,
  mutates: boolean,
): string | undefined {
  if (!response) return 'webhook response was absent';
  if (version !== 'v1') return undefined;

  const { uid: responseUid = '', patch, patchType } = response;
  if (responseUid !== uid) return `expected response.uid=${JSON.stringify(uid)}, got ${JSON.stringify(responseUid)}`;
  if (apiVersion !== 'admission.k8s.io/v1' || kind !== 'AdmissionReview') {
    return `expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got ${apiVersion.includes('/') ? apiVersion : `/${apiVersion}`}, Kind=${kind}`;
  }

  if (!mutates)
    return patch || patchType !== undefined
      ? `validating webhook may not return response.${patch ? 'patch' : 'patchType'}`
      : undefined;

  if (patch && patchType === undefined) return 'webhook returned response.patch but not response.patchType';
  return !patch && patchType !== undefined ? 'webhook returned response.patchType but not response.patch' : undefined;
}

/** Calls a webhook and returns its response, or an error message if the call failed or the response is invalid. */
function callWebhook(request: AdmissionRequest, webhook: Webhook, mutates: boolean): Json | string {
  const { service, caBundle } = webhook.clientConfig;
  const { origin, path } = addressOf(webhook);
  const formatCallError = (reason: string): string => `failed to call webhook: Post "${origin}${path}": ${reason}`;
  const listener = connectToWebhook(request, service, origin);
  if (typeof listener === 'string') return formatCallError(listener);

  const { options } = request.context.server;
  const baseRequest = {
    headers: {
      Host: new URL(origin).host,
      'User-Agent': 'kube-apiserver-admission',
      'Content-Type': 'application/json',
    },
    tls: true,
    client: '',
  };
  const handshake = listener.converse?.({ ...baseRequest, method: 'tls', path: '' });
  if (!handshake?.status || !listener.respond)
    return formatCallError('http: server gave HTTP response to HTTPS client');

  const verificationError = findServerCertificateError(
    handshake.body,
    { authorities: Buffer.from(caBundle ?? '', 'base64').toString(), name: new URL(origin).hostname },
    options.now(),
  );
  if (verificationError) return formatCallError(`tls: failed to verify certificate: ${verificationError}`);

  const uid = seededUuid(options.seed, 'review', options.now(), request.resourceText, request.name);
  const version = webhook.admissionReviewVersions.find((each) => ['v1', 'v1beta1'].includes(each)) ?? 'v1';
  const webhookRequest = {
    apiVersion: `admission.k8s.io/${version}`,
    kind: 'AdmissionReview',
    request: {
      uid,
      ...toAdmissionReviewRequest(request),
      object: request.object ?? null,
      oldObject: request.old ?? null,
    },
  };
  const { status, body } = listener.respond({
    ...baseRequest,
    method: 'POST',
    path,
    body: JSON.stringify(webhookRequest),
  });
  if (status < 200 || status > 206) return `failed to call webhook: ${formatHttpError(status, body)}`;

  const checked = checkJson(body);
  if ('error' in checked)
    return `failed to call webhook: couldn't get version/kind; json parse error: ${checked.error}`;

  const review: Json = JSON.parse(body) ?? {};
  const wrong = validateReviewResponse(review, uid, version, mutates);
  return wrong === undefined ? review.response : `received invalid webhook response: ${wrong}`;
}

function createDenialError(name: string, { code = 400, reason = '', message }: Json = {}): Error {
  const cause = message || reason;
  return createApiError(
    Math.max(code, 400),
    reason as StatusReason,
    `admission webhook ${JSON.stringify(name)} denied the request${cause ? `: ${cause}` : ' without explanation'}`,
  ).because({ type: 'webhook', name, denial: cause });
}

/** Applies a webhook's JSON Patch to the request's object, in place. */
function applyWebhookPatch(request: AdmissionRequest, name: string, patch: string): void {
  const operations: Json[] = JSON.parse(Buffer.from(patch, 'base64').toString());
  if (operations.length === 0) return;
  if (!request.object)
    throw internalError(
      `admission webhook ${JSON.stringify(name)} attempted to modify the object, which is not supported for this operation`,
    );
  const changed = applyJsonPatch(request.object, operations);
  for (const field of Object.keys(request.object)) delete request.object[field];
  Object.assign(request.object, changed);
}

function runWebhooks(
  resource: 'mutatingwebhookconfigurations' | 'validatingwebhookconfigurations',
  request: AdmissionRequest,
  mutates: boolean,
): void {
  if (request.resource.group === 'admissionregistration.k8s.io') return;
  const configurations = createAdmissionReader(request).list(`${resource}.admissionregistration.k8s.io`);
  for (const webhook of configurations.flatMap((configuration): Webhook[] => configuration.webhooks ?? [])) {
    const { rules, namespaceSelector, objectSelector, failurePolicy, name } = webhook;
    if (!matchesAdmissionRequest({ rules: rules ?? [], namespaceSelector, objectSelector }, request)) continue;
    if (webhook.matchConditions?.length && !matchesConditions(webhook, buildPolicyVariables(request, undefined)))
      continue;
    const webhookResult = callWebhook(request, webhook, mutates);
    if (typeof webhookResult === 'string') {
      if (failurePolicy === 'Ignore') continue;
      throw internalError(`failed calling webhook ${JSON.stringify(name)}: ${webhookResult}`).because({
        type: 'webhook',
        name,
      });
    }
    for (const text of webhookResult.warnings ?? []) request.context.warn(text);
    if (!webhookResult.allowed) throw createDenialError(name, webhookResult.status);
    if (mutates && webhookResult.patch) applyWebhookPatch(request, name, webhookResult.patch);
  }
}

export const mutatingAdmissionWebhook: AdmissionPlugin = {
  name: 'MutatingAdmissionWebhook',
  mutate: (request) => runWebhooks('mutatingwebhookconfigurations', request, true),
};

export const validatingAdmissionWebhook: AdmissionPlugin = {
  name: 'ValidatingAdmissionWebhook',
  validate: (request) => runWebhooks('validatingwebhookconfigurations', request, false),
};
