// kubectl config set-credentials.
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import type { KubectlCall, KubectlVerb } from '../../call.ts';
import { CommandError } from '../../errors.ts';
import { join } from '../../kubeconfig/paths.ts';
import { changeConfig, showHelp, unexpectedArgs } from './access.ts';
import { readEmbeddedFile } from './clusters.ts';

function validateFlags({ flags }: KubectlCall): void {
  const methods: string[] = [];
  if (flags.string('token')) methods.push('--token');
  if (flags.string('username') || flags.string('password')) methods.push('--username/--password');
  if (methods.length > 1)
    throw new CommandError(
      `you cannot specify more than one authentication method at the same time: ${methods.join(', ')}`,
    );
  if (!flags.bool('embed-certs')) return;
  if (!flags.string('client-certificate') && !flags.string('client-key'))
    throw new CommandError('you must specify a --client-certificate or --client-key to embed');
}

const isPair = (text: string): boolean => text.indexOf('=') > 0;
const isRemoval = (text: string): boolean => !isPair(text) && text.endsWith('-') && text !== '-';

/** Applies key-value changes: `a=b` sets a key and `a-` removes it. */
function changedPairs(old: Iterable<readonly [string, string]>, given: readonly string[]): Map<string, string> {
  const pairs = new Map(old);
  for (const text of given) {
    if (isRemoval(text)) pairs.delete(text.slice(0, -1));
    else pairs.set(text.slice(0, text.indexOf('=')), text.slice(text.indexOf('=') + 1));
  }
  return pairs;
}

/** Runs before the other flag checks, and prints the full help on failure. */
function checkPairs(call: KubectlCall): void {
  for (const flag of ['auth-provider-arg', 'exec-env']) {
    const wrong = call.flags.list(flag).filter((text) => !isPair(text) && !isRemoval(text));
    if (wrong.length === 0) continue;
    showHelp(call);
    throw new CommandError(`invalid ${flag} format: ${wrong.join(', ')}`);
  }
}

function changeCertificates(call: KubectlCall, value: Record<string, Json>): void {
  const { flags, environment } = call;
  for (const field of ['client-certificate', 'client-key']) {
    if (!flags.changed(field)) continue;
    const path = flags.string(field);
    delete value[field];
    delete value[`${field}-data`];
    if (flags.bool('embed-certs')) value[`${field}-data`] = readEmbeddedFile(call, field, path);
    else if (path) value[field] = join(environment.cwd, path);
  }
}

function changeLogin({ flags }: KubectlCall, value: Record<string, Json>): void {
  const given = (field: string): boolean => flags.changed(field);
  if (given('token')) value.token = flags.string('token');
  for (const field of ['username', 'password']) if (given(field)) value[field] = flags.string(field);
  // Token and basic authentication replace each other.
  if (flags.string('token')) for (const field of ['username', 'password']) delete value[field];
  if (flags.string('username') || flags.string('password'))
    for (const field of ['token', 'tokenFile']) delete value[field];
}

function changeProvider({ flags }: KubectlCall, value: Record<string, Json>): void {
  const name = flags.string('auth-provider');
  if (flags.changed('auth-provider')) {
    if (name) value['auth-provider'] = { config: null, name };
    else delete value['auth-provider'];
  }
  if (!flags.changed('auth-provider-arg') || !value['auth-provider']) return;
  const config = changedPairs(
    Object.entries<string>(value['auth-provider'].config ?? {}),
    flags.list('auth-provider-arg'),
  );
  value['auth-provider'] = { ...value['auth-provider'], config: Object.fromEntries(config) };
}

function changeExec({ flags }: KubectlCall, value: Record<string, Json>): void {
  // A new exec command does not inherit the previous one's arguments and environment.
  if (flags.changed('exec-command'))
    value.exec = { ...value.exec, command: flags.string('exec-command'), args: null, env: null };
  if (!value.exec) return;

  const exec = { ...value.exec };
  if (flags.changed('exec-api-version')) exec.apiVersion = flags.string('exec-api-version');
  if (flags.changed('exec-arg')) exec.args = [...flags.list('exec-arg')];
  if (flags.changed('exec-interactive-mode')) {
    exec.interactiveMode = flags.string('exec-interactive-mode');
    if (!['IfAvailable', 'Never', 'Always'].includes(exec.interactiveMode))
      throw new CommandError('invalid interactive mode type, can be only IfAvailable, Never, Always');
  }

  if (flags.changed('exec-provide-cluster-info')) exec.provideClusterInfo = flags.bool('exec-provide-cluster-info');
  if (flags.changed('exec-env')) {
    const old = (exec.env ?? []).map((each: Json) => [each.name, each.value]);
    exec.env = [...changedPairs(old, flags.list('exec-env'))].map(([name, text]) => ({ name, value: text }));
  }

  value.exec = exec;
}

export const setCredentials: KubectlVerb = {
  command: 'config set-credentials',
  run(call) {
    if (call.args.length !== 1) throw unexpectedArgs(call, 'unexpected args');
    checkPairs(call);
    const [name = ''] = call.args;
    validateFlags(call);
    changeConfig(call, (config) => {
      const old = config.users.get(name);
      const value = { ...old?.value };
      changeCertificates(call, value);
      changeLogin(call, value);
      changeProvider(call, value);
      changeExec(call, value);
      config.users.set(name, { ...old, value });
    });
    call.print(`User ${goQuote(name)} set.`);
    return 0;
  },
};
