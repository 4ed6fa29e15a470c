// The plugins of CoreDNS 1.14.2 in execution order, which is independent of their order in the Corefile.
import type { CoreDnsPluginSetup } from '../plugin.ts';
import { acl } from './acl.ts';
import { autopath } from './autopath.ts';
import { cache } from './cache.ts';
import { dns64 } from './dns64.ts';
import { errors } from './errors.ts';
import { file } from './file.ts';
import { forward } from './forward.ts';
import { hosts } from './hosts.ts';
import { health, prometheus, ready } from './httpEndpoints.ts';
import { k8sExternal } from './k8sExternal.ts';
import { kubernetes } from './kubernetes.ts';
import { loadbalance } from './loadbalance.ts';
import { log } from './log.ts';
import { reload } from './reload.ts';
import { rewrite } from './rewrite.ts';
import { template } from './template.ts';
import { whoami } from './whoami.ts';

const loop: CoreDnsPluginSetup = (reader) => {
  reader.next();
  if (reader.nextArgument()) throw reader.argumentError();
  return { findsLoops: true };
};

/** Stands in for plugins that do not affect responses in the simulation. */
const noopPlugin: CoreDnsPluginSetup = () => ({});

const order =
  'root metadata geoip cancel tls quic grpc_server https https3 timeouts multisocket reload nsid bufsize bind debug trace ready health pprof prometheus errors log dnstap local dns64 any chaos loadbalance tsig cache rewrite acl header dnssec autopath minimal template transfer hosts route53 azure clouddns k8s_external kubernetes file auto secondary etcd loop forward grpc erratic whoami on sign view nomad'.split(
    ' ',
  );
const implemented: Readonly<Record<string, CoreDnsPluginSetup>> = {
  acl,
  autopath,
  cache,
  dns64,
  errors,
  file,
  forward,
  health,
  hosts,
  k8s_external: k8sExternal,
  kubernetes,
  loadbalance,
  log,
  loop,
  prometheus,
  ready,
  reload,
  rewrite,
  template,
  whoami,
};

export const coreDnsPlugins: readonly (readonly [name: string, setup: CoreDnsPluginSetup])[] = order.map((name) => [
  name,
  implemented[name] ?? noopPlugin,
]);

const names: ReadonlySet<string> = new Set(order);
export const isPlugin = (name: string): boolean => names.has(name);
