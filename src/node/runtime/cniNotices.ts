// Finds the fields of a CNI configuration that are not simulated.
import { getOwn, type Json } from '#lib/json.ts';
import { formatSettingNotice } from '#linux/host/index.ts';

const anyValue = /^/;

/** The values of the bridge plugin's fields for which the lab is right. */
const bridgeValues: Readonly<Record<string, RegExp>> = {
  bridge: anyValue,
  cniVersion: anyValue,
  hairpinMode: anyValue,
  ipam: anyValue,
  ipMasq: anyValue,
  isDefaultGateway: anyValue,
  isGateway: /^true$/,
  mtu: /^(0|1[34]\d\d|1500)$/,
  name: anyValue,
  promiscMode: anyValue,
  type: anyValue,
};

/** The plugin's other fields. It ignores any field that it does not have. */
const unsimulatedBridgeFields =
  /^(args|capabilities|disableContainerInterface|dns|enabledad|forceAddress|ipMasqBackend|macspoofchk|portIsolation|preserveDefaultVlan|runtimeConfig|vlan|vlanTrunk)$/;

const supportedVersions = /^(0\.[1-4]\.0|0\.3\.1|1\.[01]\.0)$/;

/** `config` is a valid configuration or configuration list. Other plugins get their files from their agents. */
export function listCniNotices(config: Json): string[] {
  const plugins: Json[] = Array.isArray(config.plugins) ? config.plugins : [config];
  const fields = plugins
    .flatMap((plugin) => (plugin?.type === 'bridge' ? Object.entries(plugin) : []))
    .filter(
      ([name, value]) =>
        unsimulatedBridgeFields.test(name) || getOwn(bridgeValues, name)?.test(JSON.stringify(value)) === false,
    );
  if (config.cniVersion && !supportedVersions.test(config.cniVersion)) fields.push(['cniVersion', config.cniVersion]);
  return fields.map(([name, value]) =>
    formatSettingNotice('CNI', typeof value === 'object' ? name : `${name}=${value}`),
  );
}
