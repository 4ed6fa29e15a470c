// Tells the key types that OpenSSL 3.0 has, but the lab lacks, from misspelled ones.
import { UnsimulatedOptionError } from '#linux/shell/tools/options.ts';
import { OpensslError } from './errors.ts';

const otherAlgorithms = 'RSA-PSS RSASSA-PSS DSA DH DHX ED25519 ED448 X25519 X448 SM2'.split(' ');

/** Listed here, because the curves of Node.js are those of the OpenSSL that it was built with. */
const otherCurves = new RegExp(
  `^(?:${[
    'P-(?:192|224|384|521)|[BK]-(?:163|233|283|409|571)|SM2|Oakley-EC2N-[34]|prime(?:192|239)v[1-3]',
    'secp(?:(?:112|128|160)r[12]|(?:160|192|224|256)k1|(?:192|224|384|521)r1)',
    'sect(?:(?:113|131|163|193)r[12]|(?:163|233|239|283|409|571)k1|(?:233|283|409|571)r1)',
    'brainpoolP(?:160|192|224|256|320|384|512)[rt]1|wap-wsg-idm-ecid-wtls(?:[13-9]|1[0-2])',
    'c2pnb(?:163v[1-3]|176v1|(?:208|272|304|368)w1)|c2tnb(?:(?:191|239)v[1-3]|359v1|431r1)',
  ].join('|')})$`,
);

/** `option` is the text that precedes the name on the command line. */
export function refuseUnsimulatedAlgorithm(option: string, name: string): void {
  if (otherAlgorithms.includes(name.toUpperCase())) throw new UnsimulatedOptionError(option + name);
}

/** Throws unless the curve is P-256. `problem` is the error for a name that does not exist. */
export function checkCurve(option: string, name: string, problem: string): void {
  if (['prime256v1', 'secp256r1', 'P-256'].includes(name)) return;
  throw otherCurves.test(name) ? new UnsimulatedOptionError(option + name) : new OpensslError(problem);
}
