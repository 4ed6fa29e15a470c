// What cert-manager's controllers share: their context, conditions, Events and the keys in Secrets.
import { createPublicKey } from 'node:crypto';
import { tryOr } from '#lib/errors.ts';
import { decodeBase64 } from '#lib/formats/base64.ts';
import { parseGoDuration } from '#lib/go/duration.ts';
import type { Json } from '#lib/json.ts';
import { memoizeByText } from '#lib/memoize.ts';
import type { KeyPair } from '#lib/pki/x509.ts';
import { formatTime, type KubeObject } from '../../../apimachinery/object.ts';
import type { Secret } from '../../../apis/types.ts';
import { type ComponentContext, type ComponentInstance, recordEvent } from '../../../client/index.ts';
import type { InformerCache } from '../addonController.ts';

export interface CertManagerContext extends ComponentContext {
  instance: ComponentInstance;
  cache: InformerCache;
}

export interface StatusCondition {
  type: string;
  status: 'True' | 'False';
  reason: string;
  message?: string;
}

export const findCondition = ({ status }: KubeObject, type: string): StatusCondition | undefined =>
  status?.conditions?.find((each: StatusCondition) => each.type === type);

/** Replaces the conditions of an object and sets other fields of its status. An undefined field is removed. */
export function writeStatus(
  { client, now }: CertManagerContext,
  object: KubeObject,
  conditions: readonly StatusCondition[],
  fields: Json = {},
): void {
  const timed = conditions.map((condition) => {
    const before: Json = findCondition(object, condition.type);
    const lastTransitionTime = before?.status === condition.status ? before.lastTransitionTime : formatTime(now);
    const generation = object.kind === 'CertificateRequest' ? {} : { observedGeneration: object.metadata.generation };
    return { ...condition, ...generation, lastTransitionTime };
  });
  const entries = Object.entries({ ...object.status, ...fields, conditions: timed });
  const status = Object.fromEntries(entries.filter(([, value]) => value !== undefined));
  const resource: string = `${object.kind.toLowerCase()}s.cert-manager.io`;
  client.updateStatus(resource, object, (draft) => Object.assign(draft, { status }));
}

export const recordNormalEvent = (
  context: CertManagerContext,
  controller: string,
  involvedObject: KubeObject,
  [reason, message]: readonly [string, string],
): void => recordEvent(context, `cert-manager-${controller}`, { involvedObject, type: 'Normal', reason, message });

export const findSecret = (
  { cache }: CertManagerContext,
  namespace: string | undefined,
  name: string | undefined,
): Secret | undefined =>
  cache('secrets').find(({ metadata }) => metadata.namespace === namespace && metadata.name === name);

const loadRsaKey = memoizeByText((privateKey: string): KeyPair | undefined => {
  try {
    const key = createPublicKey(privateKey);
    if (key.asymmetricKeyType !== 'rsa' || !privateKey.includes('PRIVATE KEY')) return undefined;
    return { privateKey, publicKey: key.export({ format: 'pem', type: 'spki' }).toString() };
  } catch {
    return undefined;
  }
});

/** Returns undefined unless the Secret's `tls.key` is an RSA key. */
export const readKeyPair = (secret: Secret | undefined): KeyPair | undefined =>
  loadRsaKey(decodeBase64(secret?.data?.['tls.key']));

/** Returns milliseconds, or NaN for an invalid duration. */
export function parseDuration(text: string | undefined, defaultMs: number): number {
  return tryOr(() => (text === undefined ? defaultMs : parseGoDuration(text)), Number.NaN);
}

export const defaultDurationMs = 90 * 24 * 3_600_000;
