// Tells the key types that OpenSSL 3.0 has, but the lab lacks, from misspelled ones.
import { getCurves } from 'node:crypto';
import { UnsimulatedOptionError } from '#linux/shell/tools/options.ts';
import { OpensslError } from './errors.ts';

const otherAlgorithms = 'RSA-PSS RSASSA-PSS DSA DH DHX ED25519 ED448 X25519 X448 SM2'.split(' ');

/** `option` is the text that precedes the name on the command line. */
export function refuseUnsimulatedAlgorithm(option: string, name: string): void {
  if (otherAlgorithms.includes(name.toUpperCase())) throw new UnsimulatedOptionError(option + name);
}

/** Throws unless the curve is P-256. `problem` is the error for a name that does not exist. */
export function checkCurve(option: string, name: string, problem: string): void {
  if (['prime256v1', 'secp256r1', 'P-256'].includes(name)) return;
  const isReal =
    getCurves().includes(name) || /^(?:P-(?:192|224|384|521)|[BK]-(?:163|233|283|409|571)|secp192r1)$/.test(name);
  throw isReal ? new UnsimulatedOptionError(option + name) : new OpensslError(problem);
}
