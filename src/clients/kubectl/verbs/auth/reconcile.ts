// kubectl auth reconcile: adds the rules and subjects from files to roles and bindings, and optionally removes extra
// ones.

import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { findUncoveredPermissions } from '#kubernetes/apis/rbac/permissions.ts';
import { deepCopy, deepEqual, type Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import { getDryRunStrategy, type ResourcePrinter } from '../../printers/index.ts';
import { buildResources, fileOptionsOf, type ResourceInfo, requireFiles } from '../../resources/index.ts';
import { typedInfo, typedPrinter } from '../../typedObjects.ts';
import { createInfo, pathOfInfo, replaceInfo } from '../write.ts';
import { formatPolicyRule } from './rules.ts';

interface Change {
  /** The desired object. */
  object: Json;
  /** The report to print: headings with their lines. */
  report: [string, string[]][];
  /** Set if a binding's `roleRef` changed, because that field is immutable. */
  recreate?: boolean;
}

const subjectText = ({ kind = '', apiGroup = '', name = '', namespace = '' }: Json): string =>
  `{Kind:${kind} APIGroup:${apiGroup} Name:${name} Namespace:${namespace}}`;

function roleChange(call: KubectlCall, desired: Json, current: Json | undefined): Change {
  const object = deepCopy(current ?? desired);
  const missing = current ? findUncoveredPermissions(current.rules ?? [], desired.rules ?? []) : (desired.rules ?? []);
  const removes = call.flags.bool('remove-extra-permissions');
  const extra = removes ? findUncoveredPermissions(desired.rules ?? [], current?.rules ?? []) : [];
  if (removes && missing.length + extra.length > 0) object.rules = desired.rules;
  else if (current && missing.length > 0) object.rules = [...(current.rules ?? []), ...missing];
  return {
    object,
    report: [
      ['missing rules added:', missing.map(formatPolicyRule)],
      ['extra rules removed:', extra.map(formatPolicyRule)],
    ],
  };
}

function bindingChange(call: KubectlCall, desired: Json, current: Json | undefined): Change {
  const without = (a: Json[], b: Json[]): Json[] =>
    a.filter((one) => !b.some((other) => subjectText(one) === subjectText(other)));
  const before: Json[] = current?.subjects ?? [];
  const after: Json[] = desired.subjects ?? [];
  const missing = without(after, before);
  const extra = call.flags.bool('remove-extra-subjects') ? without(before, after) : [];
  const object = deepCopy(current ?? desired);
  if (current) object.subjects = [...without(before, extra), ...missing];

  const report: Change['report'] = [
    ['missing subjects added:', missing.map(subjectText)],
    ['extra subjects removed:', extra.map(subjectText)],
  ];
  if (!current || deepEqual(current.roleRef, desired.roleRef)) return { object, report };

  return { object: desired, report: [], recreate: true };
}

/** Distinguishes bindings from roles by the presence of `roleRef`. */
const changeOf = (call: KubectlCall, desired: Json, current: Json | undefined): Change =>
  desired.roleRef ? bindingChange(call, desired, current) : roleChange(call, desired, current);

function reconcileOne(call: KubectlCall, info: ResourceInfo, printer: ResourcePrinter): void {
  const desired = typedInfo(info, clientReleaseOf(call.environment)).object;
  // Non-RBAC objects are skipped.
  if (info.mapping.group !== 'rbac.authorization.k8s.io') return;

  const { code, body } = call.factory.response('GET', pathOfInfo(info));
  const current = code === 404 ? undefined : body;
  if (code >= 400 && code !== 404) throw new ApiError(body);

  const { object, report, recreate } = changeOf(call, desired, current);
  const changes = report.filter(([, lines]) => lines.length > 0);
  const update = changes.length > 0 ? 'update' : '';
  const operation = !current ? 'create' : recreate ? 'recreate' : update;
  printer.print(
    operation && getDryRunStrategy(call) === 'none' ? send(call, info, operation, object) : object,
    call.environment.stdout,
  );

  printChanges(call, operation, changes);
}

/** Creates a new object's namespace if it is missing. Continues if the user is forbidden to get or create it. */
function ensureNamespace(call: KubectlCall, { mapping, namespace }: ResourceInfo): void {
  if (!mapping.namespaced) return;
  if (!namespace) throw new CommandError('resource name may not be empty');
  const { code, body } = call.factory.response('GET', `/api/v1/namespaces/${namespace}`);
  if (code < 400) return;
  if (code !== 404 && code !== 403) throw new ApiError(body);
  const created = call.factory.response('POST', '/api/v1/namespaces', {
    body: { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
  });
  if (created.code >= 400 && created.code !== 409 && created.code !== 403) throw new ApiError(created.body);
}

function send(call: KubectlCall, info: ResourceInfo, operation: string, object: Json): Json {
  if (operation === 'update') return replaceInfo(call, info, object);
  if (operation === 'recreate') call.factory.request('DELETE', pathOfInfo(info));
  ensureNamespace(call, info);
  return createInfo(call, info, object);
}

function printChanges(call: KubectlCall, operation: string, changes: Change['report']): void {
  if (operation) call.printError(`\treconciliation required ${operation}`);
  for (const [headline, lines] of operation ? changes : [])
    call.printError([`\t${headline}`, ...lines.map((line) => `\t\t${line}`)].join('\n'));
}

export const reconcile: KubectlVerb = {
  command: 'auth reconcile',
  *run(call): Program<number> {
    requireFiles(fileOptionsOf(call));
    if (call.args.length > 0) throw new CommandError('no arguments are allowed');
    if (getDryRunStrategy(call) === 'server')
      throw new CommandError('--dry-run=server for command reconcile is not supported yet');
    const printer = typedPrinter(call, 'reconciled');
    // Objects keep the namespace from their manifest; no default is applied.
    const result = yield* buildResources(call, {
      files: fileOptionsOf(call),
      continueOnError: true,
      flatten: true,
      defaultNamespace: false,
    });
    yield* result.visit((info) => reconcileOne(call, info, printer));
    return 0;
  },
};
