// Validates the kubelet's `logging` and `tracing`, with the messages of logs/api/v1 and tracing/api/v1 in upstream's
// k8s.io/component-base.
import type { Json } from '#lib/json.ts';

const formatInvalid = (path: string, value: string | number, detail: string): string =>
  `${path}: Invalid value: ${JSON.stringify(value)}: ${detail}`;

const checkVerbosity = (path: string, verbosity: number): string | false =>
  verbosity >= 2 ** 31 && formatInvalid(path, verbosity, 'Must be <= 2147483647');

export function validateLogging({ format, verbosity, vmodule, options }: Json, allowsAlphaOptions: boolean): string[] {
  const modules: Json[] = vmodule ?? [];
  const alphaOptions = ['text', 'json'].flatMap((name) => [
    ...(options?.[name]?.splitStream ? [`${name}.splitStream`] : []),
    ...(Number.parseFloat(options?.[name]?.infoBufferSize) ? [`${name}.infoBufferSize`] : []),
  ]);
  return [
    format !== 'text' && format !== 'json' && formatInvalid('logging.format', format, 'Unsupported log format'),
    checkVerbosity('logging.verbosity', verbosity),
    modules.length > 0 && format !== 'text' && 'logging.vmodule: Forbidden: Only supported for text log format',
    ...modules.flatMap((item, i) => {
      const path = `logging.vmodule[${i}]`;
      const pattern = item?.filePattern ?? '';
      return [
        pattern === '' && `${path}: Required value: File pattern must not be empty`,
        /[=,]/.test(pattern) && formatInvalid(path, pattern, 'File pattern must not contain equal sign or comma'),
        checkVerbosity(path, item?.verbosity),
      ];
    }),
    ...alphaOptions.map(
      (path) => !allowsAlphaOptions && `logging.options.${path}: Forbidden: Feature LoggingAlphaOptions is disabled`,
    ),
  ].filter((error) => error !== false);
}

function findEndpointError(url: string): string | undefined {
  const [, scheme = '', authority = ''] = /^([^:/]+):\/\/([^/?#]*)/.exec(url) ?? [];
  const port = /:[^:\]@]*$/.exec(authority)?.[0];
  if (port && !/^:\d*$/.test(port)) return `parse "${url}": invalid port "${port}" after host`;
  return /^(dns|unix|unix-abstract)$/i.test(scheme)
    ? undefined
    : `unsupported scheme: ${scheme}.  Options are none, dns, unix, or unix-abstract.  See https://github.com/grpc/grpc/blob/master/doc/naming.md`;
}

export function validateTracing({ samplingRatePerMillion: rate, endpoint }: Json): string[] {
  const path = 'tracing.samplingRatePerMillion';
  const url = endpoint?.includes('//') ? endpoint : `dns://${endpoint ?? ''}`;
  const endpointError = findEndpointError(url);
  return [
    rate < 0 && formatInvalid(path, rate, 'sampling rate must be positive'),
    rate > 1_000_000 &&
      formatInvalid(path, rate, 'sampling rate per million must be less than or equal to one million'),
    endpointError !== undefined && formatInvalid('tracing.endpoint', url, endpointError),
  ].filter((error) => error !== false);
}
