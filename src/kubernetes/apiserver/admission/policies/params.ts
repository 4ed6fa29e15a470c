// Resolves the parameter objects that a binding passes to its admission policy.
import { fromLabelSelector } from '../../../apimachinery/labels.ts';
import type { KubeObject } from '../../../apimachinery/object.ts';
import { formatGroupVersion } from '../../../apis/resources.ts';
import type {
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
} from '../../../apis/types.ts';
import type { AdmissionRequest } from '../types.ts';

/** The parameters could not be resolved. `ofPolicy` is set if the cause is the policy, not the binding. */
export class PolicyParamsError extends Error {
  constructor(
    message: string,
    readonly ofPolicy = false,
  ) {
    super(message);
  }
}

/**
 * Returns the binding's parameter objects; the policy is evaluated once for each. Without paramKind or paramRef, it is
 * evaluated once with no parameters.
 */
export function resolvePolicyParams(
  policy: MutatingAdmissionPolicy | ValidatingAdmissionPolicy,
  binding: MutatingAdmissionPolicyBinding | ValidatingAdmissionPolicyBinding,
  request: AdmissionRequest,
): (KubeObject | undefined)[] | PolicyParamsError {
  const { paramKind } = policy.spec;
  const ref = binding.spec.paramRef;
  if (!paramKind) return [undefined];

  const { server } = request.context;
  const info = server
    .resources()
    .find((r) => r.kind === paramKind.kind && formatGroupVersion(r) === paramKind.apiVersion);
  if (!info)
    return new PolicyParamsError(
      `failed to find resource referenced by paramKind: '${paramKind.apiVersion}, Kind=${paramKind.kind}'`,
      true,
    );

  if (!ref) return [undefined];
  const namespace = info.namespaced ? ref.namespace || request.namespace : undefined;
  if (info.namespaced && namespace === undefined)
    return new PolicyParamsError(
      'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources',
    );

  if (!info.namespaced && ref.namespace)
    return new PolicyParamsError('paramRef.namespace must not be provided for a cluster-scoped `paramKind`');
  const found = ref.name
    ? [server.storage.get(info, namespace, ref.name)].filter((o): o is KubeObject => o !== undefined)
    : server.storage
        .list(info, namespace)
        .filter((o) => fromLabelSelector(ref.selector).matches(o.metadata.labels ?? {}));
  if (found.length > 0) return found;

  return ref.parameterNotFoundAction === 'Allow'
    ? []
    : new PolicyParamsError('no params found for policy binding with `Deny` parameterNotFoundAction');
}
