// One pass of cert-manager over its issuers, annotated Ingresses, CertificateRequests and Certificates.

import { formatKlogHeader } from '#lib/go/klog.ts';
import { earliest, type RequeueAt } from '#lib/sim/index.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { controllerOf, controllerReference, type KubeObject, keyOf } from '../../../apimachinery/object.ts';
import { ApiError } from '../../../apimachinery/status.ts';
import type { Ingress } from '../../../apis/types.ts';
import type { ComponentContext, ComponentInstance } from '../../../client/index.ts';
import type { InformerCache } from '../addonController.ts';
import { type ObjectLimit, reportLimits } from '../limitEvents.ts';
import { listUnsimulatedFields } from './certificateSpec.ts';
import { reconcileCertificate } from './certificates.ts';
import { type CertManagerContext, findCondition, recordNormalEvent } from './common.ts';
import { findIssuer, reconcileIssuer, reconcileRequest } from './issuers.ts';

const certificates = 'certificates.cert-manager.io';

/** Mirrors ingress-shim: an Ingress that names an issuer in an annotation gets a Certificate for each TLS Secret. */
function reconcileIngress(context: CertManagerContext, ingress: Ingress): void {
  const { client, cache } = context;
  const { annotations = {}, namespace, uid } = ingress.metadata;
  const clusterIssuer = annotations['cert-manager.io/cluster-issuer'];
  const name = clusterIssuer ?? annotations['cert-manager.io/issuer'];
  if (!name) return;

  const issuerRef = { group: 'cert-manager.io', kind: clusterIssuer ? 'ClusterIssuer' : 'Issuer', name };
  const blocks = ingress.spec.tls ?? [];
  const existing = cache(certificates).filter(({ metadata }) => metadata.namespace === namespace);
  for (const secretName of new Set(blocks.map((block) => block.secretName))) {
    const dnsNames = blocks.flatMap((block) => (block.secretName === secretName ? (block.hosts ?? []) : []));
    if (!secretName || dnsNames.length === 0) continue;
    const spec = { dnsNames, issuerRef, secretName, usages: ['digital signature', 'key encipherment'] };
    const found = existing.find(({ metadata }) => metadata.name === secretName);
    if (found && controllerOf(found)?.uid === uid)
      client.update(certificates, found, (draft) => Object.assign(draft, { spec }));
    if (found) continue;
    const metadata = { name: secretName, namespace, ownerReferences: [controllerReference(ingress)] };
    client.create(certificates, { apiVersion: 'cert-manager.io/v1', kind: 'Certificate', metadata, spec });
    recordNormalEvent(context, 'ingress-shim', ingress, [
      'CreateCertificate',
      `Successfully created Certificate "${secretName}"`,
    ]);
  }

  for (const { metadata } of existing.filter((each) => controllerOf(each)?.uid === uid))
    if (!blocks.some(({ secretName }) => secretName === metadata.name))
      client.delete(certificates, metadata.name, namespace);
}

function listLimits(context: CertManagerContext, involvedObject: KubeObject): ObjectLimit[] {
  const issuer = findIssuer(context, involvedObject);
  const readiness = issuer && findCondition(issuer, 'Ready');
  if (readiness?.reason === 'NotSimulated') return [{ involvedObject, notice: readiness.message ?? '' }];
  const fields = listUnsimulatedFields(involvedObject.spec).join(', ');
  const hint = 'The certificate is issued with the default instead.';
  return fields ? [{ involvedObject, notice: formatLimitNotice(`setting ${fields}`, hint) }] : [];
}

export function sync(instance: ComponentInstance, cache: InformerCache, component: ComponentContext): RequeueAt {
  const context: CertManagerContext = { ...component, client: instance.client, instance, cache };
  let failure: ApiError | undefined;

  // One object that the API server rejects must not block the others.
  const forEach = <T extends KubeObject, Result>(
    objects: readonly T[],
    reconcile: (context: CertManagerContext, object: T) => Result,
  ): Result[] =>
    objects.flatMap((object) => {
      try {
        return object.metadata.deletionTimestamp ? [] : [reconcile(context, object)];
      } catch (error) {
        if (!(error instanceof ApiError)) throw error;
        failure = error;
        const header = formatKlogHeader('E', context.now, 1, 'controller.go:157');
        instance.log(
          `${header} "re-queuing item due to error processing" err=${JSON.stringify(error.message)} key="${keyOf(object)}"`,
        );
        return [];
      }
    });
  const specified = cache(certificates).filter(({ spec }) => spec);
  forEach([...cache('clusterissuers.cert-manager.io'), ...cache('issuers.cert-manager.io')], reconcileIssuer);
  forEach(cache('certificaterequests.cert-manager.io'), reconcileRequest);

  const renewals = forEach(specified, reconcileCertificate);
  forEach(cache('ingresses.networking.k8s.io'), reconcileIngress);

  const limits = specified.flatMap((certificate) => listLimits(context, certificate));
  instance.memory = reportLimits(instance, context, 'cert-manager', limits, instance.memory as string[] | undefined);
  if (failure) throw failure;

  return earliest(renewals);
}
