// kubectl create token: requests a signed ServiceAccount token from the server.
import { getOwn, type Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb } from '../../call.ts';
import { prefixRequestError } from '../../errors.ts';
import { typedObjectPrinter } from '../../typedObjects.ts';
import { requireNameArgument } from './shared.ts';

const boundKinds: Readonly<Record<string, string>> = { Pod: 'v1', Secret: 'v1', Node: 'v1' };

function boundObject({ flags }: KubectlCall): Json {
  const kind = flags.string('bound-object-kind');
  const name = flags.string('bound-object-name');
  const uid = flags.string('bound-object-uid');
  if (kind === '') {
    if (name) throw new CommandError('--bound-object-name can only be set if --bound-object-kind is provided');
    if (uid) throw new CommandError('--bound-object-uid can only be set if --bound-object-kind is provided');
    return undefined;
  }
  if (!getOwn(boundKinds, kind))
    throw new CommandError(`supported --bound-object-kind values are ${Object.keys(boundKinds).sort().join(', ')}`);
  if (name === '') throw new CommandError('--bound-object-name is required if --bound-object-kind is provided');
  return { kind, apiVersion: boundKinds[kind], name, ...(uid ? { uid } : {}) };
}

/** Returns --duration in whole seconds; undefined if it is unset or zero. */
function durationSeconds({ flags }: KubectlCall): number | undefined {
  if (!flags.changed('duration')) return undefined;
  const ms = flags.duration('duration');
  if (ms < 0) throw new CommandError('--duration must be greater than or equal to 0');
  if (ms % 1000 !== 0) throw new CommandError('--duration cannot be expressed in units less than seconds');
  return ms === 0 ? undefined : ms / 1000;
}

export const token: KubectlVerb = {
  command: 'create token',
  run(call) {
    const name = requireNameArgument(call);
    if (name === '') throw new CommandError('service account name is required');

    const { namespace } = call.factory.namespace();
    const expirationSeconds = durationSeconds(call);
    const boundObjectRef = boundObject(call);
    const audiences = call.flags.list('audience');
    const spec = {
      audiences: audiences.length > 0 ? audiences : null,
      ...(expirationSeconds === undefined ? {} : { expirationSeconds }),
      ...(boundObjectRef ? { boundObjectRef } : {}),
    };
    let response: Json;
    try {
      response = call.factory.request('POST', `/api/v1/namespaces/${namespace}/serviceaccounts/${name}/token`, {
        body: { kind: 'TokenRequest', apiVersion: 'authentication.k8s.io/v1', metadata: {}, spec },
      });
    } catch (error) {
      throw prefixRequestError('failed to create token: ', error);
    }

    if (!response.status?.token) throw new CommandError('failed to create token: no token in server response');
    if (call.flags.string('output') === '') call.environment.stdout(response.status.token);
    else typedObjectPrinter(call).print(response, call.environment.stdout);
    return 0;
  },
};
