// Loads the kubelet's configuration at startup, and checks its resource settings (upstream: pkg/kubelet/kubeletconfig, cmd/kubelet/app).
import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import { decodeConfig } from '#kubernetes/componentconfig/decode.ts';
import { ConfigFileError, parseWith, readRequired, tryLoad, wrapError } from '#kubernetes/componentconfig/errors.ts';
import { type HostState, readFile } from '#linux/host/index.ts';
import { type KubeletConfig, type KubeletFlags, parsePairs } from './settings.ts';

/** Returns the configuration, or the error that the kubelet logs before it exits. */
export function loadKubeletConfig(
  host: HostState,
  path: string | undefined,
): { config: KubeletConfig } | { message: string } {
  if (path === undefined) return { config: {} };
  const { value: config, error } = tryLoad(() => {
    const text = wrapError(
      (message) => `failed to read kubelet config file ${JSON.stringify(path)}, error: ${message}`,
      () => readRequired((file) => readFile(host, file), path),
    );
    if (text === '') throw new ConfigFileError(`kubelet config file ${JSON.stringify(path)} was empty`);
    return wrapError('failed to decode', () => decodeConfig(text, 'KubeletConfiguration'));
  });
  if (error !== undefined)
    return {
      message: `failed to load kubelet config file, path: ${path}, error: failed to load Kubelet config file ${path}, error ${error}`,
    };
  return { config };
}

const reservable = ['cpu', 'memory', 'ephemeral-storage', 'pid'];
const evictionSignal =
  /^((allocatableM|m)emory\.available|(node|image|container)fs\.(available|inodesFree)|pid\.available)$/;

function checkReserved(reserved: Readonly<Record<string, string>> = {}): void {
  for (const [name, text] of Object.entries(reserved)) {
    if (!reservable.includes(name)) throw new ConfigFileError(`cannot reserve ${JSON.stringify(name)} resource`);
    const quantity = wrapError(
      `failed to parse quantity ${JSON.stringify(text)} for ${JSON.stringify(name)} resource`,
      () => parseWith(parseQuantity, text),
    );
    if (quantity.sign < 0)
      throw new ConfigFileError(`resource quantity for ${JSON.stringify(name)} cannot be negative: ${text}`);
  }
}

function checkThresholds(thresholds: Readonly<Record<string, string>> = {}): void {
  for (const [signal, text] of Object.entries(thresholds)) {
    if (!evictionSignal.test(signal)) throw new ConfigFileError(`unsupported eviction signal ${signal}`);
    if (!text.endsWith('%')) {
      if (parseWith(parseQuantity, text).sign <= 0)
        throw new ConfigFileError(`eviction threshold ${signal} must be positive: ${text}`);
      continue;
    }
    const number = text.slice(0, -1);
    if (!/^-?(\d+\.?\d*|\.\d+)$/.test(number))
      throw new ConfigFileError(`strconv.ParseFloat: parsing ${JSON.stringify(number)}: invalid syntax`);
    if (number.startsWith('-'))
      throw new ConfigFileError(`eviction percentage threshold ${signal} must be >= 0%: ${text}`);
    if (Number(number) > 100)
      throw new ConfigFileError(`eviction percentage threshold ${signal} must be <= 100%: ${text}`);
  }
}

/** The error for an invalid resource reservation or eviction threshold, in a flag or in the configuration file. */
export function resourceSettingsError(flags: KubeletFlags, config: KubeletConfig): string | undefined {
  return tryLoad(() => {
    wrapError('--kube-reserved value failed to parse', () =>
      checkReserved(parsePairs(flags.get('kube-reserved') ?? config.kubeReserved, '=')),
    );
    wrapError('--system-reserved value failed to parse', () =>
      checkReserved(parsePairs(flags.get('system-reserved') ?? config.systemReserved, '=')),
    );
    checkThresholds(parsePairs(flags.get('eviction-hard') ?? config.evictionHard, '<'));
  }).error;
}
