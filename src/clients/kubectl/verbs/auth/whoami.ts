// kubectl auth whoami: prints the identity that the server authenticates the user as.
import type { Json } from '#lib/json.ts';
import type { KubectlCall, KubectlVerb } from '../../call.ts';
import { columnWriter } from '../../printers/index.ts';
import { typedObjectPrinter } from '../../typedObjects.ts';

function printTable(call: KubectlCall, user: Json): void {
  const writer = columnWriter(call.environment.stdout);
  writer.write('ATTRIBUTE\tVALUE\n');
  if (user.username) writer.write(`Username\t${user.username}\n`);
  if (user.uid) writer.write(`UID\t${user.uid}\n`);
  if (user.groups?.length) writer.write(`Groups\t[${user.groups.join(' ')}]\n`);
  for (const [key, values] of Object.entries<string[]>(user.extra ?? {}).sort(([a], [b]) => (a < b ? -1 : 1)))
    writer.write(`Extra: ${key}\t[${values.join(' ')}]\n`);
  writer.flush();
}

export const whoami: KubectlVerb = {
  command: 'auth whoami',
  run(call) {
    const review = call.factory.request('POST', '/apis/authentication.k8s.io/v1/selfsubjectreviews', {
      body: { kind: 'SelfSubjectReview', apiVersion: 'authentication.k8s.io/v1', metadata: {} },
    });
    if (call.flags.string('output') === '') printTable(call, review.status.userInfo);
    else typedObjectPrinter(call).print(review, call.environment.stdout);
    return 0;
  },
};
