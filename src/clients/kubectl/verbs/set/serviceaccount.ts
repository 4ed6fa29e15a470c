// kubectl set serviceaccount: sets the ServiceAccount in a Pod template.
import { CommandError, type KubectlVerb, type Program } from '../../call.ts';
import { getDryRunStrategy, operationPrinter } from '../../printers/index.ts';
import { applySetOperation, changePodSpec, findObjects, isLocal, localWithServerDryRunError } from './shared.ts';

export const serviceaccount: KubectlVerb = {
  command: 'set serviceaccount',
  *run(call): Program<number> {
    if (isLocal(call) && getDryRunStrategy(call) === 'server') throw localWithServerDryRunError();
    getDryRunStrategy(call);
    operationPrinter(call, '');
    const account = call.args.at(-1);
    if (account === undefined) throw new CommandError('serviceaccount is required');
    const infos = yield* findObjects(call, call.args.slice(0, -1), false);
    return applySetOperation(call, infos, {
      done: 'serviceaccount updated',
      failure: 'failed to patch ServiceAccountName ',
      sendsNothing: true,
      change: (draft, info) =>
        changePodSpec(info, draft, (spec) => {
          spec.serviceAccountName = account;
        }),
    });
  },
};
