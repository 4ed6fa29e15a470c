// The annotations of ingress-nginx that change how a request is answered, but have no effect in the lab. Those that only
// tune buffers, timeouts or logs are not listed, and the real controller ignores a name that it does not know.
import { formatLimitNotice } from './notice.ts';

const prefix = 'nginx.ingress.kubernetes.io/';

const unsimulatedNames = new RegExp(
  `^(${[
    'affinity|session-cookie-.*|upstream-hash-by.*|load-balance|service-upstream',
    'auth-(url|signin|tls-.*|secret-type)|satisfy|denylist-source-range|limit-(connections|rps|rpm|rate)',
    '(auth|configuration|modsecurity|server|stream)-snippet|enable-(modsecurity|owasp-core-rules)',
    'custom-headers|custom-http-errors|default-backend|cors-expose-headers|x-forwarded-prefix',
    'from-to-www-redirect|server-alias|preserve-trailing-slash|use-port-in-redirects|mirror-target',
    'proxy-(cookie-(domain|path)|redirect-(from|to)|ssl-(secret|verify))|ssl-(passthrough|ciphers)',
  ].join('|')})$`,
);

/** The values that are simulated, where only some are. */
const simulatedValues = new Map([
  ['auth-secret-type', /^auth-file$/],
  ['auth-type', /^basic$/],
  ['backend-protocol', /^HTTPS?$/i],
  ['load-balance', /^round_robin$/],
]);

function findUnsimulated(name: string, value: string): string | undefined {
  const values = simulatedValues.get(name);
  if (values) return values.test(value) ? undefined : `this value of the ingress-nginx annotation ${name}`;
  return /^[a-z-]+$/.test(name) && unsimulatedNames.test(name) && value !== 'false'
    ? `the ingress-nginx annotation ${name}`
    : undefined;
}

export const listAnnotationNotices = (annotations: Readonly<Record<string, string>> = {}): string[] =>
  Object.entries(annotations).flatMap(([key, value]) => {
    const subject = key.startsWith(prefix) && findUnsimulated(key.slice(prefix.length), value);
    return subject ? [formatLimitNotice(subject, 'Requests are answered as if it were not set.')] : [];
  });
