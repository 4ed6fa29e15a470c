// kubectl set subject: adds subjects to a RoleBinding or ClusterRoleBinding.
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { subjectFields } from '#kubernetes/apis/settable.ts';
import { byCodePoint } from '#lib/go/goFormat.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import { getDryRunStrategy, operationPrinter } from '../../printers/index.ts';
import type { ResourceInfo } from '../../resources/index.ts';
import { allWithSelectorError, applySetOperation, findObjects, isLocal, localWithServerDryRunError } from './shared.ts';

const apiGroup = 'rbac.authorization.k8s.io';

function validateFlags(call: KubectlCall, infos: readonly ResourceInfo[]): void {
  const { flags } = call;
  if (isLocal(call) && getDryRunStrategy(call) === 'server') throw localWithServerDryRunError();
  if (flags.bool('all') && flags.string('selector')) throw allWithSelectorError();
  const accounts = flags.list('serviceaccount');
  if (flags.list('user').length + flags.list('group').length + accounts.length === 0)
    throw new CommandError('you must specify at least one value of user, group or serviceaccount');
  for (const account of accounts) {
    const [namespace, name, ...more] = account.split(':');
    if (!name || more.length > 0) throw new CommandError('serviceaccount must be <namespace>:<name>');
    const needsNamespace = infos.some(
      ({ mapping }) => subjectFields[formatGroupResource(mapping)]?.namespaced === false,
    );
    if (!namespace && needsNamespace)
      throw new CommandError('serviceaccount must be <namespace>:<name>, namespace must be specified');
  }
}

/** The flag's values, deduplicated and sorted. */
const uniqueFlagValues = (call: KubectlCall, flag: string): string[] =>
  [...new Set(call.flags.list(flag))].sort(byCodePoint);

function subjectsOf(call: KubectlCall): Json[] {
  return [
    ...uniqueFlagValues(call, 'user').map((name) => ({ apiGroup, kind: 'User', name })),
    ...uniqueFlagValues(call, 'group').map((name) => ({ apiGroup, kind: 'Group', name })),
    ...uniqueFlagValues(call, 'serviceaccount').map((text) => {
      const [namespace, name] = text.split(':');
      return { kind: 'ServiceAccount', name, namespace: namespace || call.factory.namespace().namespace };
    }),
  ];
}

function addSubjects(draft: Json, { mapping }: ResourceInfo, subjects: readonly Json[]): void {
  const field = subjectFields[formatGroupResource(mapping)]?.field;
  if (!field) throw new CommandError('setting subjects is only supported for RoleBinding/ClusterRoleBinding');
  const present: Json[] = draft[field] ?? [];
  const added = subjects.filter((subject) => !present.some((each) => deepEqual(each, subject)));
  if (added.length > 0) draft[field] = [...present, ...added];
}

export const subject: KubectlVerb = {
  command: 'set subject',
  *run(call): Program<number> {
    getDryRunStrategy(call);
    operationPrinter(call, '');
    const infos = yield* findObjects(call, call.args);
    validateFlags(call, infos);
    const subjects = subjectsOf(call);
    return applySetOperation(call, infos, {
      done: 'subjects updated',
      failure: 'failed to patch subjects to rolebinding: ',
      change: (draft, info) => addSubjects(draft, info, subjects),
    });
  },
};
