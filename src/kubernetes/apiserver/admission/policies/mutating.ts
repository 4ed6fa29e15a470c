// The MutatingAdmissionPolicy admission plugin: applies the CEL mutations of bound policies to requests.
import { errorMessage } from '#lib/errors.ts';
import { deepEqual, type Json, mapValues } from '#lib/json.ts';
import { compareText } from '#lib/strings.ts';
import { applyJsonPatch } from '../../../apimachinery/jsonPatch.ts';
import type { KubeObject } from '../../../apimachinery/object.ts';
import { type ApiError, forbidden } from '../../../apimachinery/status.ts';
import { applySchemaDefaults, decode } from '../../../apis/decode.ts';
import type { MutatingAdmissionPolicy, MutatingAdmissionPolicyBinding, Mutation } from '../../../apis/types.ts';
import { mergeTyped } from '../../mergeTyped.ts';
import { type AdmissionPlugin, type AdmissionRequest, createAdmissionReader } from '../types.ts';
import {
  evaluatePolicyExpression,
  isExemptFromPolicies,
  matchesConditions,
  PolicyEvaluationError,
} from './evaluation.ts';
import { matchesResources } from './matching.ts';
import { PolicyParamsError, resolvePolicyParams } from './params.ts';
import { buildPolicyVariables } from './variables.ts';

interface Invocation {
  policy: MutatingAdmissionPolicy;
  binding: MutatingAdmissionPolicyBinding;
}

function createDenialError(request: AdmissionRequest, { policy, binding }: Invocation, message: string): ApiError {
  const text = `policy '${policy.metadata.name}' with binding '${binding.metadata.name}' denied request: ${message}`;
  const error = forbidden(request.resource, request.name, 'admission request denied by policy');
  Object.assign(error.status, {
    message: text,
    reason: 'Invalid',
    details: { ...error.status.details, causes: [{ message: text }] },
  });
  error.message = text;
  return error;
}

/** Converts a CEL value to JSON. */
function toJson(value: unknown): Json {
  if (typeof value === 'bigint') return Number(value);
  if (value instanceof Date) return value.toISOString().replace(/\.000Z$/, 'Z');
  if (Array.isArray(value)) return value.map(toJson);
  if (value === null || typeof value !== 'object') return value as Json;
  return mapValues(value, (member) => toJson(member));
}

/** If a JSON Patch `test` operation fails, the object is returned unchanged. */
function applyPolicyJsonPatch(object: Json, operations: Json): Json {
  try {
    return applyJsonPatch(object, operations);
  } catch (error) {
    if (/^testing value .* failed/.test(errorMessage(error))) return object;
    throw new PolicyEvaluationError(`JSON Patch: ${errorMessage(error)}`);
  }
}

function applyMutation(
  object: Json,
  mutation: Mutation,
  variables: Record<string, unknown>,
  request: AdmissionRequest,
): Json {
  const { jsonPatch, applyConfiguration } = mutation;
  if (jsonPatch)
    return applyPolicyJsonPatch(object, toJson(evaluatePolicyExpression(jsonPatch.expression!, variables)));
  const applied = toJson(evaluatePolicyExpression(applyConfiguration!.expression!, variables));
  return mergeTyped(object, applied, request.resource.schema);
}

/**
 * Replaces the request's object in place, because the API server continues to use that object, and reapplies defaults.
 */
function replaceRequestObject(request: AdmissionRequest, changed: Json): void {
  const { object, resource } = request;
  if (deepEqual(object, changed)) return;
  const read = resource.read ? changed : decode(changed, resource.typeName, resource.schema).value;
  for (const key of Object.keys(object)) delete object[key];
  Object.assign(object, read, { apiVersion: changed.apiVersion, kind: changed.kind });
  if (!resource.isCustom) applySchemaDefaults(object, resource.schema, resource.typeName);
  resource.logic.applyDefaults?.(object);
}

function invoke(request: AdmissionRequest, invocation: Invocation, params: KubeObject | undefined): void {
  const { policy } = invocation;
  try {
    const matchResult = matchesConditions(policy.spec, buildPolicyVariables(request, params, policy.spec.variables));
    if (matchResult instanceof PolicyEvaluationError) throw matchResult;
    if (!matchResult) return;
    for (const mutation of policy.spec.mutations ?? [])
      replaceRequestObject(
        request,
        applyMutation(request.object, mutation, buildPolicyVariables(request, params, policy.spec.variables), request),
      );
  } catch (error) {
    if (!(error instanceof PolicyEvaluationError)) throw error;
    if (policy.spec.failurePolicy !== 'Ignore') throw createDenialError(request, invocation, error.message);
  }
}

function invocationsOf(request: AdmissionRequest): Invocation[] {
  const { list, find } = createAdmissionReader(request);
  const pairs = list('mutatingadmissionpolicybindings.admissionregistration.k8s.io').flatMap((binding) => {
    const policy = find('mutatingadmissionpolicies.admissionregistration.k8s.io', binding.spec.policyName!);
    return policy ? [{ policy, binding }] : [];
  });
  return pairs.sort((a, b) => compareText(a.policy.metadata.name, b.policy.metadata.name));
}

export const mutatingAdmissionPolicy: AdmissionPlugin = {
  name: 'MutatingAdmissionPolicy',
  mutate(request) {
    if (!request.object || isExemptFromPolicies(request.resource)) return;
    for (const invocation of invocationsOf(request)) {
      const { policy, binding } = invocation;
      if (
        !matchesResources(policy.spec.matchConstraints, request) ||
        !matchesResources(binding.spec.matchResources, request)
      )
        continue;
      const params = resolvePolicyParams(policy, binding, request);
      if (params instanceof PolicyParamsError) {
        if (policy.spec.failurePolicy !== 'Ignore')
          throw createDenialError(request, invocation, `failed to configure binding: ${params.message}`);
        continue;
      }
      for (const one of params) invoke(request, invocation, one);
    }
  },
};
